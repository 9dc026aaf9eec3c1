///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Adobe's S3Mock, as it comes from Maven Central: s3mock.java --server.address=127.0.0.1 --com.adobe.testing.s3mock.http-port=PORT
//JAVA 25+
//DEPS org.slf4j:slf4j-api:2.0.18
//DEPS com.adobe.testing:s3mock:5.2.0
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx160m -Duser.language=en -Duser.country=US

import java.net.InetAddress;
import org.apache.catalina.connector.Connector;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** A script of its own, so that its libraries are on nobody else's class path. */
class S3MockServer implements BeanPostProcessor {
    static void main(String[] args) {
        System.setProperty("spring.main.sources", S3MockServer.class.getName());
        com.adobe.testing.s3mock.S3MockApplication.main(args);
    }

    /** The HTTP connector ignores {@code --server.address}, and would listen on all interfaces. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Connector http)
            http.setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
        return bean;
    }
}
