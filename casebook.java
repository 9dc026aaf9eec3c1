///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What the installed command casebook starts: cases by their numbers, and the other scripts by a word. See --help.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 -Duser.language=en -Duser.country=US
//MAIN casebook_command
//DEPS lib/Casebook.java

class casebook_command {
    static void main(String[] args) {
        install.Verbs.run(args);
    }
}
