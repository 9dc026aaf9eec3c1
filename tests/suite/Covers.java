package suite;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** An expensive test class that is left out unless the {@link Changes} touch it, its subject or the kit's libraries. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Covers {
    /** Files and folders, relative to the root of the checkout. */
    String[] value();
}
