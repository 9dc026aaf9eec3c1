///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Adobe's S3Mock, as it comes from Maven Central: s3mock.java --server.address=127.0.0.1 --com.adobe.testing.s3mock.http-port=PORT
//JAVA 25+
//DEPS org.slf4j:slf4j-api:2.0.18
//DEPS com.adobe.testing:s3mock:5.2.0
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx160m -Duser.language=en -Duser.country=US

/** A script of its own, so that its libraries are on nobody else's class path. */
class S3MockServer {
    static void main(String[] args) {
        com.adobe.testing.s3mock.S3MockApplication.main(args);
    }
}
