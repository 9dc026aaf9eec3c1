package shell;

import compile.CaseSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;

/** Turns the snippets of a shell into the imports and the class of a case. */
final class SavedCase {
    /** A literal, a comment, or a name that follows no dot. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])'|//[^\\n]*|(?<![.\\w$]|::)[\\w$]+");

    private static final String NODE = "node";

    private final List<Snippet> snippets = new ArrayList<>();
    private final String className;
    private final boolean usesFields;
    private final List<String> imports = new ArrayList<>();
    private final Set<String> fields = new LinkedHashSet<>();
    private final List<String> members = new ArrayList<>();
    private final List<String> body = new ArrayList<>();
    /** How often each variable was declared. A shell allows that twice, and Java does not. */
    private final Map<String, Integer> declarations = new HashMap<>();

    private final Map<String, String> types = new HashMap<>();
    private boolean inlinesNode;

    /**
     * The snippets begin with those of the start-up script. Local variables read better, but only fields can be used by
     * methods, be changed and captured, and share their name with a parameter, as a shell's variables can.
     */
    SavedCase(List<Snippet> all, String className, boolean usesFields) {
        this.className = className;
        this.usesFields = usesFields;
        int startUp = Bindings.open().startUp().size();
        for (Snippet snippet : all.reversed()) {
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
        for (Snippet snippet : snippets) {
            switch (snippet.kind()) {
                case IMPORT -> imports.add(terminated(snippet.source()));
                case METHOD, TYPE_DECL -> members.add(renamed(snippet.source()).replaceFirst("^(static )?", "static "));
                case VAR -> declare((VarSnippet) snippet, start);
                default -> run(renamed(snippet.source()), snippet);
            }
        }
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
        String before = types.put(name, variable.typeName());
        if (!usesFields || !variable.typeName().equals(before)) declarations.merge(name, 1, Integer::sum);
        if (usesFields) fields.add("static " + variable.typeName() + " " + renamed(name) + ";");
        if (isBound && name.equals("c")) {
            if (usesFields) body.add(className + ".c = c;");
            return;
        }
        boolean isInferred = isTemporary || variable.source().startsWith("var ");
        String target = (usesFields ? "" : isInferred ? "var " : variable.typeName() + " ") + renamed(name);
        String array = value.startsWith("{") ? "new " + variable.typeName() + " " : "";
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
            int count = declarations.getOrDefault(token.group(), 1);
            return Matcher.quoteReplacement(count == 1 ? token.group() : token.group() + "_" + count);
        });
    }

    private boolean isMentioned(String name) {
        return snippets.stream()
                .flatMap(snippet -> TOKEN.matcher(snippet.source()).results())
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
