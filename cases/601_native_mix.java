///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Reads and writes through the native API keep a steady rate on three nodes: each answer is right, and comes within the goals.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN NativeMix
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS load
//WEIGHT alone

import java.util.List;
import kit.Case;
import systems.rimio.ObjectLoad;
import systems.rimio.ObjectLoad.Api;
import systems.rimio.Rimio;

class NativeMix {
    static void main(String[] args) { Case.run(args, NativeMix::check); }

    /** The contract names no latency; a hundred times what an idle machine shows. */
    private static final List<String> GOALS = List.of("rate>=85%", "p50<300ms", "p99<1s", "max<5s");

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            ObjectLoad.on(c, cluster, List.of(1, 2, 3), Api.NATIVE).judge(GOALS);
        }
    }
}
