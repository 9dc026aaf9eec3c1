///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Runs the collection's own tests: all, or those whose class or tag is named; --defects proves that cases can fail. See docs/internals/contributing.md.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Duser.language=en -Duser.country=US
//JAVAC_OPTIONS -J-XX:TieredStopAtLevel=1 -XDignore.symbol.file
//MAIN run_tests
//SOURCES tests/**.java
//SOURCES reference/common/*.java
//SOURCES reference/common/raft/*.java
//SOURCES reference/fetchbox/*.java
//SOURCES reference/rimio/*.java
//SOURCES reference/ferrium/*.java
//SOURCES servers/lossydisk/*.java
//DEPS io.netty:netty-bom:4.2.7.Final@pom
//DEPS lib/Casebook.java
//DEPS com.fasterxml.jackson.dataformat:jackson-dataformat-toml:2.22.1
//DEPS org.junit.platform:junit-platform-launcher:1.14.4
//DEPS org.junit.jupiter:junit-jupiter:5.14.4
//DEPS net.jqwik:jqwik:1.9.3
//DEPS org.cryptomator:jfuse:0.7.3
//DEPS com.google.errorprone:error_prone_core:2.53.0
//DEPS com.tngtech.archunit:archunit:1.5.1

class run_tests {
    static void main(String[] args) {
        System.exit(suite.TestCommand.run(args));
    }
}
