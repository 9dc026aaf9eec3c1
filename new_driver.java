///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Writes the skeleton of a driver, by which cases judge a server of your own. See --help and docs/your-own-server.md.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -Duser.language=en -Duser.country=US
//DEPS lib/Casebook.java

class new_driver {
    static void main(String[] args) {
        runner.NewDriver.run(args);
    }
}
