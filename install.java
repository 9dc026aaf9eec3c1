///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Installs the casebook command on the PATH, and the library into the local Maven repository. See --help.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -Duser.language=en -Duser.country=US
//MAIN install_command
//DEPS lib/Casebook.java

class install_command {
    static void main(String[] args) {
        runner.install.Install.run(args);
    }
}
