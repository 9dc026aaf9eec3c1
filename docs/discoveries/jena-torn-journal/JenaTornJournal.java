//DEPS org.apache.jena:jena-fuseki-server:6.4.0@fatjar
//JAVA 25+

import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.apache.jena.dboe.base.file.BufferChannel;
import org.apache.jena.dboe.transaction.txn.TransactionException;
import org.apache.jena.dboe.transaction.txn.journal.Journal;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.sparql.core.DatasetGraph;
import org.apache.jena.tdb2.DatabaseMgr;
import org.apache.jena.tdb2.sys.TDBInternal;

/** Halts a writer of TDB2 after the first write of a commit to its journal, and opens the database again. */
public class JenaTornJournal {
    private static final int HALTED = 9;

    public static void main(String[] args) throws Exception {
        if (args.length == 1) {
            write(DatabaseMgr.connectDatasetGraph(args[0]));
            return;
        }
        Path folder = Files.createTempDirectory("jena-torn-journal");
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classes = System.getProperty("java.class.path");
        var writer = new ProcessBuilder(java, "-cp", classes, "JenaTornJournal", folder.toString()).inheritIO();
        int code = writer.start().waitFor() == HALTED ? reopen(folder) : 2;
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
        System.exit(code);
    }

    private static void write(DatasetGraph data) throws ReflectiveOperationException {
        commit(data, NodeFactory.createURI("urn:first"));
        haltAfterNextWrite(TDBInternal.getTransactionCoordinator(data).getJournal());
        commit(data, NodeFactory.createURI("urn:second"));
    }

    private static void commit(DatasetGraph data, Node node) {
        data.executeWrite(() -> data.add(node, node, node, node));
    }

    private static void haltAfterNextWrite(Journal journal) throws ReflectiveOperationException {
        Field field = Journal.class.getDeclaredField("channel");
        field.setAccessible(true);
        Object channel = field.get(journal);
        InvocationHandler handler = (_, method, arguments) -> {
            Object result = method.invoke(channel, arguments);
            if (method.getName().equals("write")) Runtime.getRuntime().halt(HALTED);
            return result;
        };
        Class<?>[] types = {BufferChannel.class};
        field.set(journal, Proxy.newProxyInstance(Journal.class.getClassLoader(), types, handler));
    }

    private static int reopen(Path folder) {
        try {
            DatabaseMgr.connectDatasetGraph(folder.toString());
            System.out.println("after the halt: the database opens");
            return 0;
        } catch (TransactionException e) {
            System.out.println("after the halt: " + e.getMessage());
            return 1;
        }
    }
}
