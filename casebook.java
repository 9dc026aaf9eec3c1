///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Entry point of the installed casebook command: the same as run_all.java, but without arguments it prints the help.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -Duser.language=en -Duser.country=US
//MAIN casebook_command
//DEPS lib/Casebook.java

class casebook_command {
    static void main(String[] args) {
        commands.CasebookCommand.run(args.length == 0 ? new String[] {"help"} : args);
    }
}
