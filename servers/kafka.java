///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node of Apache Kafka in KRaft mode, as it comes from Maven Central: kafka.java CLUSTER_ID server.properties
//JAVA 25+
//DEPS org.apache.kafka:kafka_2.13:${kafka.version:4.3.1}
//DEPS org.slf4j:slf4j-simple:2.0.17
//DEPS org.slf4j:slf4j-api:2.0.17
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms64m -Xmx256m
//RUNTIME_OPTIONS -Djava.locale.providers=FALLBACK -Duser.language=en -Duser.country=US

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.utils.Exit;

/** A script of its own, so that the server's libraries are on nobody else's class path. */
class KafkaServer {
    static void main(String[] args) throws Exception {
        shortenStart();
        if (!isFormatted(args[1])) format(args[0], args[1]);
        kafka.Kafka.main(new String[] {args[1]});
    }

    /** Kafka logs through SLF4J here, yet would also set up Log4j, and print all its settings several times. */
    private static void shortenStart() {
        System.setProperty("log4j2.loggerContextFactory", "org.apache.logging.log4j.simple.SimpleLoggerContextFactory");
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.common.config.AbstractConfig", "warn");
    }

    private static boolean isFormatted(String properties) throws Exception {
        var read = new Properties();
        try (var file = Files.newBufferedReader(Path.of(properties))) {
            read.load(file);
        }
        return Files.exists(Path.of(read.getProperty("log.dirs"), "meta.properties"));
    }

    /** In this process: a storage tool of its own would cost each node the start of one more JVM. */
    private static void format(String clusterId, String properties) {
        Exit.setExitProcedure((code, message) -> { throw new Formatted(code); });
        try {
            kafka.tools.StorageTool.main(new String[] {"format", "-t", clusterId, "-c", properties});
        } catch (Formatted end) {
            if (end.code != 0) System.exit(end.code);
        }
        Exit.resetExitProcedure();
    }

    /** How the tool ends, in each release: by the end of its process. */
    private static final class Formatted extends RuntimeException {
        private static final long serialVersionUID = 1;
        final int code;

        Formatted(int code) { this.code = code; }
    }
}
