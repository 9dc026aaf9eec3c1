package history.files;

import history.linear.Budget;
import history.transactions.Isolation;
import history.transactions.Judgement;
import history.transactions.Level;
import history.transactions.Order;
import history.transactions.Transaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kit.Case;
import kit.text.ResultFile;

/** Checks a case's transactions, and saves them for a second opinion. */
public final class SavedTransactions {
    private static final int MAX_FILES = 10;

    private SavedTransactions() {}

    /** As {@link Isolation#judge}. Writes EDN files if the level was not kept, or with {@code --keep-artifacts}. */
    public static Judgement judge(Case c, List<Transaction> history, Level level, Order order) {
        Judgement judgement = Isolation.judge(history, level, order, Budget.standard());
        if (!(judgement instanceof Judgement.Kept) || c.options().keepArtifacts()) {
            save(c, FileModel.LIST_APPEND, EdnExport.transactions(history, true));
            save(c, FileModel.RW_REGISTER, EdnExport.transactions(history, false));
        }
        return judgement;
    }

    /** Writes transactions on lists as EDN. */
    public static void writeLists(List<Transaction> history, Path file) throws IOException {
        Files.writeString(file, EdnExport.transactions(history, true));
    }

    private static void save(Case c, FileModel model, String edn) {
        if (edn.isEmpty()) return;
        IntStream.rangeClosed(1, MAX_FILES)
                .mapToObj(i -> c.workspace().file(model + "-" + i + ".edn"))
                .filter(Files::notExists)
                .findFirst()
                .ifPresent(file -> ResultFile.keep(file, edn.getBytes(StandardCharsets.UTF_8)));
    }
}
