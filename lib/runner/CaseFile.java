package runner;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.cli.CommandText;

/** The file of a case: its header, or what is wrong with it. A scratch file is not one of the collection. */
public record CaseFile(Path file, Optional<Header> header, Optional<String> problem, boolean isScratch) {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,9})(?:\\D.*)?");

    public CaseFile(Path file, Optional<Header> header, Optional<String> problem) {
        this(file, header, problem, false);
    }

    /** The cases of the collection by number, then those of the user's own; one that is broken is in the list, too. */
    public static List<CaseFile> all(Repository repository) {
        return Stream.concat(repository.caseFiles().stream().map(file -> read(file, false)),
            repository.own().stream().map(file -> read(file, true))).toList();
    }

    private static CaseFile read(Path file, boolean isScratch) {
        try {
            return new CaseFile(file, Optional.of(Header.of(file)), Optional.empty(), isScratch);
        } catch (Header.Broken | java.io.UncheckedIOException e) {
            return new CaseFile(file, Optional.empty(), Optional.of("broken header: " + e.getMessage()), isScratch);
        }
    }

    /** The file name without its suffix, such as {@code 013_s3_gateway_basic}. */
    public String name() { return Header.nameOf(file); }

    /** The leading digits of the file name, if it has any. */
    public OptionalInt number() {
        Matcher m = NUMBER.matcher(name());
        return m.matches() ? OptionalInt.of(Integer.parseInt(m.group(1))) : OptionalInt.empty();
    }

    /** As reports write it: the number in three digits, or the whole name where there is none, or where it is the user's own. */
    public String id() { return number().isPresent() && !isOwn() ? "%03d".formatted(number().getAsInt()) : name(); }

    boolean isOwn() { return isScratch || header.filter(Header::isOwn).isPresent(); }

    /** The command that runs just this one. */
    String typed() { return CommandText.aCase(file, isOwn()); }

    /** Empty for a broken header, and for a case that is about no known system. */
    Optional<TestedSystem> system() { return header.flatMap(TestedSystems::of); }

    public String description() { return header.map(Header::description).orElse(""); }

    public List<String> tags() { return header.map(Header::tags).orElse(List.of()); }
}
