///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Measures how many known bugs the hunts find, and how soon. See --help and docs/results/benchmark.md.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//MAIN FindBugs
//SOURCES benchmark/*.java
//DEPS ../../lib/Casebook.java

import benchmark.Benchmark;
import kit.Repository;

class FindBugs {
    static void main(String[] args) {
        // System.exit also keeps this script out of the daemon
        System.exit(new Benchmark(Repository.find()).execute(args));
    }
}
