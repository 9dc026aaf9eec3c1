package jupiter;

import java.util.IdentityHashMap;
import kit.text.Secrets;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** A copy of an exception without secrets. It keeps the name, the stack, the causes and the suppressed ones. */
final class MaskedException extends RuntimeException {
    private MaskedException(Throwable original) {
        super(Secrets.mask(original.toString()));
    }

    /** Returns the exception itself if it is null or shows no secret. */
    static Throwable of(Throwable original) {
        if (original == null) return null;
        String printed = ExceptionUtils.getStackTrace(original);
        return Secrets.mask(printed).equals(printed) ? original : copy(original, new IdentityHashMap<>());
    }

    private static Throwable copy(Throwable original, IdentityHashMap<Throwable, Throwable> copies) {
        if (copies.containsKey(original)) return copies.get(original);
        var copy = new MaskedException(original);
        copies.put(original, copy);
        copy.setStackTrace(original.getStackTrace());
        if (original.getCause() != null) copy.initCause(copy(original.getCause(), copies));
        for (Throwable suppressed : original.getSuppressed()) copy.addSuppressed(copy(suppressed, copies));
        return copy;
    }
}
