package runner;

import java.util.List;
import java.util.regex.Pattern;
import kit.UsageError;

/** One of several consecutive parts of the planted defects. Neighbours share their cases, so a part needs few. */
record DefectPart(int number, int count) {
    /** Removes the flag and its value from the arguments; without it, the part is the whole. */
    static DefectPart takeFrom(List<String> arguments) {
        int at = arguments.indexOf(Proof.PART);
        if (at < 0) return new DefectPart(1, 1);
        arguments.remove(at);
        var value =
                Pattern.compile("([1-9]\\d?)/([1-9]\\d?)").matcher(at < arguments.size() ? arguments.remove(at) : "");
        if (!value.matches() || Integer.parseInt(value.group(1)) > Integer.parseInt(value.group(2)))
            throw new UsageError(Proof.PART + " takes K/N, such as 3/14");
        return new DefectPart(Integer.parseInt(value.group(1)), Integer.parseInt(value.group(2)));
    }

    <T> List<T> of(List<T> all) {
        return all.subList(all.size() * (number - 1) / count, all.size() * number / count);
    }
}
