///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Measures how many known bugs the hunts find, and how soon. See --help and docs/hunt-results.md.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//MAIN FindBugs
//DEPS ../lib/Casebook.java

import runner.benchmark.Benchmark;

class FindBugs {
    static void main(String[] args) {
        System.exit(Benchmark.run(args)); // this call also keeps the script out of the daemon
    }
}
