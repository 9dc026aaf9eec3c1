///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Reference key-value server: keeps docs/contracts/key-value.md, with the command line of the real server.
//JAVA 25+
//DEPS io.grpc:grpc-netty-shaded:1.85.1
//DEPS io.grpc:grpc-stub:1.85.1
//DEPS com.google.protobuf:protobuf-java:4.36.2
//DEPS com.fasterxml.jackson.core:jackson-databind:2.22.1
//DEPS com.fasterxml.jackson.dataformat:jackson-dataformat-toml:2.22.1
//SOURCES ferrium/*.java
//SOURCES common/Defects.java
//SOURCES common/Json.java
//SOURCES common/raft/*.java
// Without that provider all locales of the JDK are read for one calendar, which Jackson makes.
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx192m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.locale.providers=FALLBACK -Duser.language=en -Duser.country=US

/**
 * One node of a replicated key-value store: HTTP for clients and other nodes, gRPC for clients, Raft on a port of its own.
 *
 * 1. A fresh node belongs to no cluster and serves /health. /init makes it the only voter of a new one.
 * 2. A write is one entry of the log, a batch too. It is answered once a majority has it on disk and the leader has applied it.
 * 3. A read is answered by the leader only, once a majority has answered a heartbeat sent after the read began.
 * 4. Whoever does not lead refuses, and names the leader.
 * 5. A newcomer asks its peers for a leader, and the leader to become a learner. It votes once promoted.
 * 6. On disk: the log, synced before an entry counts, and snapshots; both below data_dir, which one process at a time may use.
 */
class FerriumReference {
    static void main(String[] args) {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("sun.net.httpserver.idleInterval", "300"); // longer than clients keep a connection idle
        System.setProperty("sun.net.httpserver.maxIdleConnections", "2000");
        System.exit(ferrium.Cli.run(args));
    }
}
