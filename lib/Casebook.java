//DESCRIPTION The kit of Casebook: one jar that every case, the runner and the tests share.
//GAV casebook:casebook:1.3.0
//JAVA 25+
//MAIN runner.Worker
//JAVAC_OPTIONS -J-XX:TieredStopAtLevel=1 -XDignore.symbol.file
//SOURCES */**.java
//FILES META-INF/jbang-integration.list=kit/jbang-integration.list
//FILES META-INF/services/=META-INF/services/jdk.jshell.spi.ExecutionControlProvider
//FILES META-INF/services/kit.DriverInspector=META-INF/services/kit.DriverInspector
//FILES META-INF/services/kit.SimulationSite=META-INF/services/kit.SimulationSite
//FILES META-INF/services/kit.pause.PauseShell=META-INF/services/kit.pause.PauseShell
//FILES trace/clock/=trace/clock/*.txt
//FILES crash/report/calls.css=crash/report/calls.css
//FILES history/TraceReplay.tla=history/TraceReplay.tla history/pictures.css=history/pictures.css
//FILES probe/agent-sources/=probe/agent/*.java
//FILES runner/report/=runner/report/report.*
//FILES deploy/remote/host.sh=deploy/remote/host.sh
//FILES systems/names.properties=systems/names.properties
//FILES runner/=runner/*.txt runner/system.schema.json=runner/system.schema.json
//FILES simulation/machine/=simulation/machine/*.txt simulation/time/=simulation/time/*.txt
// Every version that cases share is pinned here; a case names a library by itself only where no other needs it.
// The type "fatjar" leaves out a library's own dependencies.
//DEPS io.netty:netty-bom:4.2.7.Final@pom
//DEPS software.amazon.awssdk:bom:2.56.0@pom
//DEPS info.picocli:picocli:4.7.7
//DEPS org.hamcrest:hamcrest:3.0
//DEPS com.fasterxml.jackson.core:jackson-databind:2.22.1
//DEPS com.fasterxml.jackson.dataformat:jackson-dataformat-yaml:2.22.1
//DEPS redis.clients:jedis:7.0.0
//DEPS com.squareup.okhttp3:okhttp-jvm:5.5.1
//DEPS org.slf4j:slf4j-nop:2.0.18
//DEPS org.xerial:sqlite-jdbc:3.54.1.0
//DEPS org.signal:embedded-redis:0.9.1@fatjar
//DEPS eu.rekawek.toxiproxy:toxiproxy-java:2.1.11
//DEPS org.apache.kafka:kafka-clients:4.3.1
//DEPS org.apache.iggy:iggy:0.8.0
//DEPS io.grpc:grpc-netty-shaded:1.85.1
//DEPS io.grpc:grpc-protobuf:1.85.1
//DEPS io.grpc:grpc-stub:1.85.1
//DEPS io.grpc:grpc-util:1.85.1
//DEPS com.google.protobuf:protobuf-java:4.36.2
//DEPS com.google.guava:guava:33.7.2-jre
//DEPS org.bouncycastle:bcpkix-jdk18on:1.84
//DEPS org.hdrhistogram:HdrHistogram:2.2.2
//DEPS software.amazon.awssdk:s3:2.56.0
//DEPS software.amazon.awssdk:url-connection-client:2.56.0
//DEPS org.apache.commons:commons-lang3:3.20.0
//DEPS org.postgresql:postgresql:42.7.14
//DEPS org.mariadb.jdbc:mariadb-java-client:3.5.6
//DEPS us.bpsm:edn-java:0.7.1
//DEPS net.fornwall:jelf:0.12.0
//DEPS io.github.icedland.iced:iced-x86:1.21.0
//DEPS org.ow2.asm:asm:9.11.1
//DEPS org.junit.jupiter:junit-jupiter-api:5.14.4

/** Marks the jar that {@code //DEPS ../lib/Casebook.java} puts on a script's class path. */
class Casebook {}
