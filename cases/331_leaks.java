///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Jobs that end well or badly leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PipelineLeaks
//DEPS ../lib/Casebook.java
//SYSTEM pipeline
//TAGS leaks
//CLAUSES 47 equal-work.*
//TIMEOUT 420
//MEMORY_MIB 900

import cluster.Leaks;
import cluster.Node;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import systems.FetchBox;
import systems.fetchbox.Answer;
import systems.fetchbox.Manifest;
import systems.fetchbox.Origin;
import systems.fetchbox.Part;

class PipelineLeaks {
    static void main(String[] args) {
        Case.run(args, PipelineLeaks::check);
    }

    static void check(Case c) {
        var origin = Origin.of(c).serve("/good", Answer.ok(c.bytes(200_000))).serve("/gone", Answer.status(404));
        try (var box = FetchBox.pipeline(c).start()) {
            List<Node> own = Stream.of(box.api(), box.worker())
                    .map(Part::process)
                    .distinct()
                    .toList();
            c.step(
                    "the same jobs, again and again",
                    () -> Leaks.afterEqualWork(c, own, () -> {
                        box.submit(Manifest.empty());
                        box.job("unknown");
                        String id = box.submit(
                                        Manifest.of("good", origin.url("/good")).resource("gone", origin.url("/gone")))
                                .jobId();
                        box.waitForEnd(id);
                        box.logs(id);
                    }));
        }
    }
}
