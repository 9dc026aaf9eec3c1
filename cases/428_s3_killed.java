///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What a server acknowledged is there after it was killed and started again, and what it was just storing is there whole or not at all.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Killed
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS faults
//CLAUSES 136 acknowledged.* 137 under-way.*
//TIMEOUT 240

import fault.Kill;
import kit.Case;
import systems.s3.JudgedBucket;
import systems.s3.LetterObjects;

class S3Killed {
    static void main(String[] args) {
        Case.run(args, S3Killed::check);
    }

    static void check(Case c) {
        var s3 = JudgedBucket.alone(c);
        LetterObjects.judgeAcross(c, s3, "the server is killed", () -> new Kill(s3.process(), s3::answers).in(c));
    }
}
