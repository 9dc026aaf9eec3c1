package kit.cli;

import http.Tamper;
import java.util.Arrays;
import java.util.Iterator;
import kit.Unchecked;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads and lists the kinds of tampering by their flags. */
public final class TamperName implements ITypeConverter<Tamper>, Iterable<String> {
    @Override
    public Tamper convert(String flag) {
        return Unchecked.reword(
                IllegalArgumentException.class,
                () -> Tamper.named(flag),
                e -> new TypeConversionException(e.getMessage()));
    }

    @Override
    public Iterator<String> iterator() {
        return Arrays.stream(Tamper.values()).map(Tamper::flag).iterator();
    }
}
