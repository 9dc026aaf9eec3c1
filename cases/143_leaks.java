///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Producers that come and go, and their records, leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN LogLeaks
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS leaks
//CLAUSES 41 equal-work.*
//TIMEOUT 420
//MEMORY_MIB 1250

import kit.Case;
import systems.ReplicatedLog;
import systems.log.LogProducer;
import systems.log.Topic;

class LogLeaks {
    static void main(String[] args) {
        Case.run(args, LogLeaks::check);
    }

    static void check(Case c) {
        try (var cluster = ReplicatedLog.cluster(c).nodes(3).orOneNode().start()) {
            Topic topic = cluster.createTopic();
            c.step(
                    "again and again a new producer writes, and all is read",
                    () -> cluster.judgeLeaks(() -> {
                        try (LogProducer producer = cluster.producer()) {
                            producer.write(topic, 2);
                        }
                        cluster.read(topic);
                    }));
        }
    }
}
