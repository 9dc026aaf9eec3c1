package systems.declared;

import driver.yaml.Template;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import kit.UsageError;

/** The protocol of a request: it knows how its texts are quoted, and what success is. */
interface Transport {
    /** The largest answer. HTTP has the same limit. */
    int MAX_ANSWER_BYTES = 256 << 20;

    /** The texts that may have placeholders. The first says where the request goes. */
    List<String> templates();

    /** What is sent, for a reader. */
    String describe(Call call);

    /** An interrupt ends it. */
    Response send(Call call) throws Exception;

    /**
     * One use of a request.
     *
     * @param quiet if present, an answer that has paused for so long is complete
     */
    record Call(View view, Map<String, Names.Meaning> scope, Optional<Pattern> expected, Optional<Duration> quiet) {
        String valueOf(String name) {
            return view.valueOf(name, scope);
        }

        String fill(String text) {
            return view.fill(text, scope);
        }

        /** Escapes the values that come from outside the file. */
        String fill(String text, UnaryOperator<String> escape) {
            return Template.fill(text, name -> view.isData(name) ? escape.apply(valueOf(name)) : valueOf(name));
        }
    }

    static UsageError tooLarge() {
        return new UsageError("an answer has more than " + (MAX_ANSWER_BYTES >> 20) + " MiB, which is the limit;"
                + " let the request return only the values");
    }
}
