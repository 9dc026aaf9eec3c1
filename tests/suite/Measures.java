package suite;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test class that measures something, and needs a processor at hand for it but seldom a whole one: it runs when the others are done, beside no more such
 * classes than there are processors. Together these classes take 90 s, in which processors work for 25.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Measures {
    /** Why it needs that. */
    String value();
}
