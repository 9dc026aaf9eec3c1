package history.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import history.linear.Budget;
import history.linear.CheckerGuard;
import history.linear.Operation;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.Unchecked;
import kit.UsageError;
import kit.Verdict;
import kit.cli.Commands;
import kit.cli.Subcommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook check}. */
@Command(
        name = "check",
        description = "Checks histories in Jepsen's EDN or JSON format, or the history.jsonl of a case.",
        footer = {
            "  ${COMMAND-FULL-NAME} --model cas-register history.edn",
            "",
            "Exit codes: 0 all pass, 1 a violation or no decision, 2 a wrong command line or a broken file."
        })
public final class CheckCommand implements Subcommand {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "a history of at most 256 MiB")
    List<Path> files;

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "${COMPLETION-CANDIDATES}; history.jsonl needs none")
    FileModel model;

    @Option(
            names = {"--consistency", "--consistency-models"},
            paramLabel = "LEVEL",
            description = "for transactions: ${COMPLETION-CANDIDATES} (the default)")
    Consistency consistency;

    @Option(
            names = "--total-amount",
            paramLabel = "N",
            description = "for bank: the sum of all balances (default: that of the first read)")
    Long total;

    @Option(names = "--allow-negative-balances", description = "for bank: accounts may be overdrawn")
    boolean allowNegative;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "for registers and counters: the value before the first write, in EDN (default: nil)")
    JsonNode initial = NullNode.instance;

    @Option(
            names = "--allow-unread-writes",
            description = "pass a history without final reads, if at least one write was read")
    boolean allowUnread;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "CPU time for the search in each file (default: 60)")
    int timeoutSeconds = 60;

    @Option(names = "--format", paramLabel = "text|json", description = "json prints one object per file")
    String format = "text";

    @Option(
            names = "--pictures",
            paramLabel = "FOLDER",
            description = "where counterexamples are drawn (default: runs/histories)")
    Path pictures = Path.of("runs", "histories");

    @Option(names = "--export-edn", description = "check nothing, and print a history.jsonl as EDN")
    boolean export;

    @Option(names = "--key", paramLabel = "KEY", description = "export only this key, as a single register")
    String key;

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        if (!export) return checkAll(new CheckOutput(out, err, format.equals("json"), pictures));
        out.writeBytes(Unchecked.orThrow(this::exported, e -> new UsageError(files.getFirst() + ": " + e.getMessage()))
                .getBytes(StandardCharsets.UTF_8));
        return 0;
    }

    @Override
    public CommandLine parser() {
        return new CommandLine(this)
                .setExpandAtFiles(false)
                .registerConverter(JsonNode.class, CheckCommand::ednValue)
                .registerConverter(FileModel.class, name -> named(name, FileModel.values()))
                .registerConverter(Consistency.class, name -> named(name, Consistency.values()));
    }

    private static <E> E named(String name, E[] all) {
        return Stream.of(all)
                .filter(it ->
                        it.toString().equalsIgnoreCase(name.replace('_', '-').replace(' ', '-')))
                .findFirst()
                .orElseThrow(
                        () -> new CommandLine.TypeConversionException("'" + name + "' is none of " + List.of(all)));
    }

    private static JsonNode ednValue(String text) {
        try {
            return EdnEntries.parse("{:value " + text + "}").getFirst().get("value");
        } catch (BrokenHistory e) {
            throw new CommandLine.TypeConversionException("'" + text + "' is not one EDN value");
        }
    }

    @Override
    public void validate(ParseResult parsed) {
        boolean takesInitial = model == FileModel.CAS_REGISTER
                || model == FileModel.RW_REGISTER
                || (model == FileModel.COUNTER && initial.isLong());
        if (!initial.isNull() && !takesInitial)
            throw new UsageError("--initial needs --model cas-register or rw-register, or counter and an integer");
        if (!Set.of("text", "json").contains(format))
            throw new UsageError("--format is that of the output: text or json");
        if (timeoutSeconds < 1) throw new UsageError("--timeout must be at least 1");
        if (consistency != null && (model == null || !model.hasTransactions()))
            throw new UsageError("--consistency needs --model list-append or rw-register");
        if ((total != null || allowNegative) && model != FileModel.BANK)
            throw new UsageError("--total-amount and --allow-negative-balances need --model bank");
        if (key != null && !export) throw new UsageError("--key needs --export-edn");
        if (export && files.size() > 1) throw new UsageError("--export-edn takes one file");
    }

    private String exported() throws IOException {
        try {
            var file = HistoryFile.read(files.getFirst());
            if (!file.isOurs()) throw new IOException("not the history.jsonl of a case");
            List<Operation> operations =
                    key == null ? file.ours().operations() : file.ours().byKey().get(key);
            if (operations == null) throw new IOException("it has no key " + key);
            return EdnExport.registers(operations, key == null);
        } catch (BrokenHistory e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private int checkAll(CheckOutput output) {
        int exitCode = 0;
        for (Path file : files) {
            CheckResult result = CheckerGuard.run(() -> checkFile(file), CheckResult::undecided);
            output.print(file, result);
            exitCode = Math.max(
                    exitCode,
                    result.verdict() == Verdict.ERROR
                            ? Commands.USAGE
                            : result.verdict().exitCode());
        }
        return exitCode;
    }

    private CheckResult checkFile(Path path) {
        var budget = new Budget(
                Duration.ofSeconds(timeoutSeconds),
                Math.max(Budget.standard().memoryBytes(), Runtime.getRuntime().maxMemory() / 4));
        try {
            var file = HistoryFile.read(path);
            if (!file.isOurs()) return check(file.operations(), budget);
            if (model != null && model != FileModel.CAS_REGISTER)
                throw new BrokenHistory("the model of a history.jsonl is cas-register");
            var coverage = new ReadCoverage();
            return requiringReads(LinearizableModels.register(file.ours(), initial, budget, coverage), coverage);
        } catch (BrokenHistory | IOException e) {
            return new CheckResult(
                    Verdict.ERROR, e instanceof AccessDeniedException ? "permission denied" : e.getMessage());
        }
    }

    private CheckResult check(List<Op> history, Budget budget) {
        if (history.isEmpty()) return new CheckResult(Verdict.INCONCLUSIVE, "the history has no operation of a client");
        if (model == null) throw new BrokenHistory("name its model with --model: " + List.of(FileModel.values()));
        model.requireKnownFunctions(history);
        var coverage = new ReadCoverage();
        CheckResult result = switch (model) {
            case CAS_REGISTER -> LinearizableModels.register(history, initial, budget, coverage);
            case MUTEX -> LinearizableModels.mutex(history, budget);
            case KV -> LinearizableModels.strings(history, budget, coverage);
            case LIST_APPEND, RW_REGISTER ->
                new TransactionModels(model == FileModel.LIST_APPEND, initial)
                        .check(
                                history,
                                Objects.requireNonNullElse(consistency, Consistency.STRICT_SERIALIZABLE),
                                budget,
                                coverage);
            case SET -> InvariantModels.byKey(history, one -> InvariantModels.set(one, coverage));
            case COUNTER ->
                InvariantModels.byKey(history, one -> InvariantModels.counter(one, initial.asLong(), coverage));
            case BANK ->
                InvariantModels.byKey(
                        history, one -> InvariantModels.bank(one, Optional.ofNullable(total), allowNegative, coverage));
        };
        return model == FileModel.MUTEX ? result : requiringReads(result, coverage);
    }

    private CheckResult requiringReads(CheckResult result, ReadCoverage coverage) {
        if (result.verdict() != Verdict.PASS) return result;
        long unread = coverage.unread();
        String reason = result.reason() + (unread == 0 ? "" : "; unread writes at the end: " + unread);
        boolean optionHelps = coverage.rule(true).gap().isEmpty();
        return new CheckResult(Verdict.PASS, reason)
                .requiring(
                        coverage.rule(allowUnread),
                        optionHelps ? "; end with a read of each key, or add --allow-unread-writes" : "");
    }
}
