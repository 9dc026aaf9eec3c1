package runner;

/** Sleeping processes that a test plants. Their argument holds the pid of this JVM, so those of other runs do not count. */
record Sleepers(int seconds) {
    String argument() {
        return seconds + "." + ProcessHandle.current().pid();
    }

    /** A Java statement that starts one. */
    String statement() {
        return " new ProcessBuilder(\"sleep\", \"" + argument() + "\").start();";
    }

    long count() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").endsWith("sleep " + argument()))
                .count();
    }
}
