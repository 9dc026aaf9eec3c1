//DESCRIPTION Apache Lucene: ./jbang run_all.java 801-802 --target lucene
//DEPS org.apache.lucene:lucene-core:10.6.0

import static java.nio.charset.StandardCharsets.UTF_8;

import driver.Engine;
import driver.Place;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.SortedDocValuesField;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.CheckIndex;
import org.apache.lucene.index.IndexCommit;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.KeepOnlyLastCommitDeletionPolicy;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.SnapshotDeletionPolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.SearcherManager;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.TermRangeQuery;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.store.NRTCachingDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOUtils;

/**
 * A Lucene index with a document for each key. It claims every guarantee, by the Javadoc of {@code IndexWriter}:
 * {@code commit} makes all earlier changes survive a power loss, and {@code updateDocuments} is atomic.
 *
 * <p>The driver has no lock of its own. Each read refreshes a near-real-time reader, and Lucene's assertions are on.
 */
public class Lucene implements Engine {
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String DELETED = "deleted";
    private static final String ORDER = "order";

    private SnapshotDeletionPolicy commits;
    private Directory directory;
    private IndexWriter writer;
    private SearcherManager searchers;
    private boolean usesDocValues;
    private boolean deletesSoftly;
    private boolean sorted;

    @Override
    public Map<String, String> environment(Place node) {
        return Map.of("JDK_JAVA_OPTIONS", "-ea:org.apache.lucene...");
    }

    @Override
    public void open(Path folder, Settings settings) throws IOException, ReflectiveOperationException {
        directory = switch (settings.choose("directory", "mmap", "nio", "caching")) {
            case "mmap" -> new MMapDirectory(folder);
            case "nio" -> new NIOFSDirectory(folder);
            default -> new NRTCachingDirectory(new NIOFSDirectory(folder), 0.1, 1);
        };
        commits = new SnapshotDeletionPolicy(new KeepOnlyLastCommitDeletionPolicy());
        var config = new IndexWriterConfig()
                .setIndexDeletionPolicy(commits)
                .setMergePolicy(new TieredMergePolicy().setSegmentsPerTier(settings.choose("tier-segments", 8, 2)))
                .setUseCompoundFile(
                        settings.choose("compound-files", "on", "off").equals("on"))
                .setMaxBufferedDocs(settings.choose("buffered-documents", 1000, 100, 10))
                .setMaxFullFlushMergeWaitMillis(settings.choose("merge-wait-ms", 500, 5, 0));
        limitOverlays(config, settings.choose("doc-values-overlays", 16, 2));
        usesDocValues = settings.choose("values", "doc-values", "stored").equals("doc-values");
        deletesSoftly = settings.choose("deletes", "hard", "soft").equals("soft");
        if (deletesSoftly) config.setSoftDeletesField(DELETED);
        sorted = settings.choose("index-sort", "off", "on").equals("on");
        if (sorted)
            config.setIndexSort(new Sort(new SortField(ORDER, SortField.Type.STRING)))
                    .setParentField("parent");
        writer = new IndexWriter(directory, config);
        writer.commit();
        searchers = new SearcherManager(writer, null);
    }

    /** Older releases lack this option. */
    private static void limitOverlays(IndexWriterConfig config, int count) throws ReflectiveOperationException {
        try {
            IndexWriterConfig.class
                    .getMethod("setMaxDocValuesOverlays", int.class)
                    .invoke(config, count);
        } catch (NoSuchMethodException e) {
            System.err.println("this release has no option doc-values-overlays");
        }
    }

    @Override
    public void close() throws IOException {
        IOUtils.close(searchers, writer, directory);
    }

    @Override
    public void write(Map<String, String> batch, boolean sync) throws IOException {
        if (batch.size() == 1) {
            var change = batch.entrySet().iterator().next();
            writeOne(change.getKey(), change.getValue());
        } else {
            writeMany(batch);
        }
        if (sync) writer.commit();
    }

    private void writeOne(String key, String value) throws IOException {
        var term = new Term(KEY, key);
        var deleted = new NumericDocValuesField(DELETED, 1);
        if (value == null && deletesSoftly) writer.updateDocValues(term, deleted);
        else if (value == null) writer.deleteDocuments(term);
        else if (usesDocValues && get(key) != null) writer.updateBinaryDocValue(term, VALUE, new BytesRef(value));
        else if (deletesSoftly) writer.softUpdateDocument(term, document(key, value), deleted);
        else writer.updateDocument(term, document(key, value));
    }

    private void writeMany(Map<String, String> batch) throws IOException {
        List<Document> documents = new ArrayList<>();
        batch.forEach((key, value) -> {
            if (value != null) documents.add(document(key, value));
        });
        if (sorted && documents.size() > 1)
            documents.add(parent(documents.getFirst().get(KEY)));
        Term[] keys = batch.keySet().stream().map(key -> new Term(KEY, key)).toArray(Term[]::new);
        if (documents.isEmpty()) writer.deleteDocuments(keys);
        else writer.updateDocuments(anyOf(batch.keySet()), documents);
    }

    @Override
    public String get(String key) throws IOException {
        try (View view = snapshot()) {
            var entries = view.find(new TermQuery(new Term(KEY, key)));
            if (entries.size() > 1) throw new IllegalStateException(key + " has " + entries.size() + " documents");
            return entries.isEmpty() ? null : entries.getFirst().getValue();
        }
    }

    @Override
    public List<Map.Entry<String, String>> scan(String from, String to) throws IOException {
        try (View view = snapshot()) {
            return view.scan(from, to);
        }
    }

    @Override
    public View snapshot() throws IOException {
        searchers.maybeRefreshBlocking();
        return new View(searchers.acquire());
    }

    /** Checks the last commit. That needs no write lock, since nothing commits meanwhile. */
    @Override
    public void verify() throws IOException {
        var report = new ByteArrayOutputStream();
        try (var check = new CheckIndex(directory, NoLockFactory.INSTANCE.obtainLock(directory, "check"))) {
            check.setInfoStream(new PrintStream(report, true, UTF_8));
            check.setLevel(CheckIndex.Level.MIN_LEVEL_FOR_INTEGRITY_CHECKS);
            check.setThreadCount(1);
            if (!check.checkIndex().clean) throw new IOException(report.toString(UTF_8));
        }
    }

    @Override
    public void backupTo(Path folder) throws IOException {
        IndexCommit commit = commits.snapshot();
        try (Directory backup = FSDirectory.open(folder)) {
            for (String file : commit.getFileNames()) backup.copyFrom(directory, file, file, IOContext.DEFAULT);
        } finally {
            commits.release(commit);
        }
    }

    @Override
    public Map<String, Task> maintenance() {
        return Map.of(
                "commit", writer::commit,
                "flush", writer::flush,
                "merge", () -> writer.forceMerge(1),
                "merge-deletes", writer::forceMergeDeletes,
                "delete-unused-files", writer::deleteUnusedFiles);
    }

    private static Query anyOf(Set<String> keys) {
        return new TermInSetQuery(KEY, keys.stream().map(BytesRef::new).toList());
    }

    private Document document(String key, String value) {
        var document = new Document();
        document.add(new StringField(KEY, key, Field.Store.YES));
        document.add(new SortedDocValuesField(ORDER, new BytesRef(key)));
        if (usesDocValues) document.add(new BinaryDocValuesField(VALUE, new BytesRef(value)));
        else document.add(new StoredField(VALUE, value));
        return document;
    }

    /**
     * A sorted index orders each block by its last document, and its merges fail if that is deleted before the others.
     * This one has no key, so no read finds it and no write deletes it.
     */
    private static Document parent(String order) {
        var parent = new Document();
        parent.add(new SortedDocValuesField(ORDER, new BytesRef(order)));
        return parent;
    }

    /** The index as one reader sees it. */
    public final class View implements Snapshot {
        private final IndexSearcher searcher;

        private View(IndexSearcher searcher) {
            this.searcher = searcher;
        }

        @Override
        public List<Map.Entry<String, String>> scan(String from, String to) throws IOException {
            return find(TermRangeQuery.newStringRange(KEY, from, to, true, false));
        }

        @Override
        public void close() throws IOException {
            searchers.release(searcher);
        }

        private List<Map.Entry<String, String>> find(Query query) throws IOException {
            List<Map.Entry<String, String>> entries = new ArrayList<>();
            var stored = searcher.storedFields();
            var values = usesDocValues ? MultiDocValues.getBinaryValues(searcher.getIndexReader(), VALUE) : null;
            for (var hit : searcher.search(query, Integer.MAX_VALUE, Sort.INDEXORDER).scoreDocs) {
                Document document = stored.document(hit.doc);
                if (usesDocValues && !values.advanceExact(hit.doc))
                    throw new IllegalStateException(document.get(KEY) + " has no doc value");
                String value = usesDocValues ? values.binaryValue().utf8ToString() : document.get(VALUE);
                entries.add(Map.entry(document.get(KEY), value));
            }
            entries.sort(Map.Entry.comparingByKey());
            return entries;
        }
    }
}
