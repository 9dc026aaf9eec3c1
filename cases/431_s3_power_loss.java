///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What a server acknowledged is there after its machine lost power, and what it was just storing is there whole or not at all.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3PowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS faults power
//CLAUSES 140 acknowledged.* 137 under-way.*
//TIMEOUT 240

import kit.Case;
import systems.s3.JudgedBucket;
import systems.s3.LetterObjects;

class S3PowerLoss {
    static void main(String[] args) {
        Case.run(args, S3PowerLoss::check);
    }

    static void check(Case c) {
        var s3 = JudgedBucket.onLossyDisk(c);
        LetterObjects.judgeAcross(c, s3, "the power is cut", s3::losePower);
    }
}
