package runner.shell;

import compile.CaseSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;

/** Turns the snippets of a shell into the imports and the class of a case. */
final class SavedCase {
    /** A literal, a comment, or a name that follows no dot. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])'|//[^\\n]*|(?<![.\\w$]|::)[\\w$]+");

    private static final String NODE = "node";

    private final List<Snippet> snippets = new ArrayList<>();
    private final Set<Snippet> thrown;
    private final String className;
    private final boolean usesFields;
    private final Set<String> imports = new LinkedHashSet<>();
    private final Set<String> fields = new LinkedHashSet<>();
    private final List<String> members = new ArrayList<>();
    private final List<String> body = new ArrayList<>();
    /** The version of each name that was declared again. A shell allows that, and Java does not. */
    private final Map<String, Integer> versions = new HashMap<>();
    /** The latest version of each method and type, by its signature. */
    private final Map<String, DeclarationSnippet> definitions = new LinkedHashMap<>();
    /** The definitions that are among the members, with the current versions of all names. */
    private final Set<DeclarationSnippet> written = new HashSet<>();

    private final Map<String, String> types = new HashMap<>();
    private boolean inlinesNode;

    /**
     * The snippets begin with those of the start-up script. Local variables read better, but only fields can be used by
     * methods, be changed and captured, and share their name with a parameter, as a shell's variables can.
     */
    SavedCase(WorkedSnippets all, String className, boolean usesFields) {
        thrown = all.thrown();
        this.className = className;
        this.usesFields = usesFields;
        int startUp = Bindings.open().startUp().size();
        for (Snippet snippet : all.compiled().reversed()) {
            boolean isUnused = snippet.subKind() == Snippet.SubKind.VAR_VALUE_SUBKIND;
            if (snippet instanceof DeclarationSnippet bound && Integer.parseInt(snippet.id()) <= startUp) {
                inlinesNode |= bound.name().equals(NODE) && !usesFields;
                isUnused = bound.name().equals(NODE) && !usesFields;
                isUnused |= !bound.name().equals("cluster") && !isMentioned(bound.name());
            }
            if (!isUnused) snippets.addFirst(snippet);
        }
    }

    /** The start is the expression that makes the cluster. */
    String source(String start) {
        for (Snippet snippet : snippets) add(snippet, start);
        definitions.values().forEach(this::write);
        if (!fields.isEmpty()) members.addFirst(String.join("\n", fields));
        return """
            %s

            class %s {
                static void main(String[] args) { Case.run(args, %s::check); }

            %s    static void check(Case c) throws Exception {
            %s    }
            }
            """.formatted(
                        String.join("\n", imports),
                        className,
                        className,
                        members.stream().map(it -> it.indent(4) + "\n").collect(Collectors.joining()),
                        String.join("\n", body).indent(8));
    }

    private void add(Snippet snippet, String start) {
        if (thrown.contains(snippet)) {
            body.add("// This threw in the shell: " + snippet.source().replace("\n", "\n// "));
            return;
        }
        switch (snippet.kind()) {
            case IMPORT -> imports.add(terminated(snippet.source()));
            case METHOD, TYPE_DECL -> define((DeclarationSnippet) snippet);
            default -> {
                writeDefinitionsUsedBy(snippet);
                if (snippet instanceof VarSnippet variable) declare(variable, start);
                else run(renamed(snippet.source()), snippet);
            }
        }
    }

    /** A definition is written at its first use, so that each line runs the version that it ran in the shell. */
    private void define(DeclarationSnippet definition) {
        String parameters = definition instanceof MethodSnippet method ? "(" + method.parameterTypes() + ")" : "";
        definitions.put(definition.name() + parameters, definition);
        if (written.stream().anyMatch(it -> it.name().equals(definition.name()))) beginVersion(definition.name());
    }

    /** The definitions that use this name get a new version, too. */
    private void beginVersion(String name) {
        versions.put(name, versions.getOrDefault(name, 1) + 1);
        written.removeIf(it -> it.name().equals(name));
        for (DeclarationSnippet user : List.copyOf(written))
            if (written.contains(user) && mentions(user, name)) beginVersion(user.name());
    }

    private void writeDefinitionsUsedBy(Snippet user) {
        definitions.values().stream().filter(it -> mentions(user, it.name())).forEach(this::write);
    }

    private void write(DeclarationSnippet definition) {
        if (!written.add(definition)) return;
        members.add(renamed(definition.source()).replaceFirst("^(static )?", "static "));
        writeDefinitionsUsedBy(definition);
    }

    private void run(String source, Snippet snippet) {
        if (snippet.kind() == Snippet.Kind.STATEMENT && CaseSource.isStatement(source)) body.add(source);
        else body.add((CaseSource.isStatement(terminated(source)) ? "" : "var _ = ") + terminated(source));
    }

    private void declare(VarSnippet variable, String start) {
        String name = variable.name();
        boolean isTemporary = variable.subKind() == Snippet.SubKind.TEMP_VAR_EXPRESSION_SUBKIND;
        if (isTemporary && !isMentioned(name)) {
            run(renamed(variable.source()), variable);
            return;
        }
        boolean isBound = variable.source().contains(Bindings.class.getName());
        String value = isBound ? start : renamed(isTemporary ? variable.source() : initializer(variable));
        String type = renamed(variable.typeName());
        String before = types.put(name, type);
        if (before != null && !(usesFields && type.equals(before))) beginVersion(name);
        if (usesFields) fields.add("static " + type + " " + renamed(name) + ";");
        if (isBound && name.equals("c")) {
            if (usesFields) body.add(className + ".c = c;");
            return;
        }
        boolean isInferred = isTemporary || variable.source().startsWith("var ");
        String target = (usesFields ? "" : isInferred ? "var " : type + " ") + renamed(name);
        String array = value.startsWith("{") ? "new " + type + " " : "";
        if (!value.isEmpty()) body.add(target + " = " + array + terminated(value));
        else if (!usesFields) body.add(target + ";");
    }

    /** A declaration of several variables is the source of each. */
    private static String initializer(VarSnippet variable) {
        return CaseSource.initializer(terminated(variable.source()), variable.name())
                .orElse("");
    }

    private String renamed(String source) {
        return TOKEN.matcher(source).replaceAll(token -> {
            if (inlinesNode && token.group().equals(NODE) && source.startsWith("(", token.end())) return "cluster.node";
            int count = versions.getOrDefault(token.group(), 1);
            return Matcher.quoteReplacement(count == 1 ? token.group() : token.group() + "_" + count);
        });
    }

    private boolean isMentioned(String name) {
        return snippets.stream().anyMatch(snippet -> !thrown.contains(snippet) && mentions(snippet, name));
    }

    private static boolean mentions(Snippet snippet, String name) {
        return TOKEN.matcher(snippet.source())
                .results()
                .anyMatch(token -> token.group().equals(name));
    }

    /** The semicolon comes before a comment at the end. */
    private static String terminated(String source) {
        int end = TOKEN.matcher(source)
                .results()
                .filter(token -> token.end() == source.length() && token.group().startsWith("//"))
                .mapToInt(token -> token.start())
                .findFirst()
                .orElse(source.length());
        String code = source.substring(0, end).strip();
        return ((code.endsWith(";") ? code : code + ";") + " " + source.substring(end)).strip();
    }
}
