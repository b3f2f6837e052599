// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Pinned;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import net.statemesh.validator.ValidatorErrors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * A {@link KeyValueStore} on RocksDB, with one column family per table. Any thread may read. Callers must ensure that
 * only one writes at a time.
 */
public final class RocksStore implements KeyValueStore {
    private static final long CACHE_BYTES = 64L << 20;
    private static final long WRITE_BUFFERS_BYTES = 96L << 20;
    private static final long WRITE_BUFFER_BYTES = 16L << 20;
    private static final long RECENT_WRITES_BYTES = 16L << 20;
    /** Without this limit, a table that is rarely written keeps gigabytes of the write-ahead log alive. */
    private static final long MAX_WAL_BYTES = 128L << 20;
    /** The limit for the manifest, and for each file of RocksDB's own log. */
    private static final long MAX_METADATA_BYTES = 8L << 20;

    private static final int BLOOM_BITS = 10;
    private static final int MAX_OPEN_FILES = 512;
    private static final int KEPT_LOGS = 2;

    /** The version of the {@link Table} layouts; see docs/formats.md. */
    private static final long FORMAT = 1;

    private static final byte[] FORMAT_KEY = Keys.of("format");

    private final RocksDB database;
    /**
     * RocksDB's default column family. It holds the format version, because it exists whatever the other tables are.
     */
    private final ColumnFamilyHandle defaultFamily;

    private final Map<Table, ColumnFamilyHandle> families = new EnumMap<>(Table.class);
    private final List<AutoCloseable> natives;
    private final WriteOptions forProcess = new WriteOptions();
    private final WriteOptions forPower = new WriteOptions().setSync(true);
    private final ReadOptions now = new ReadOptions();
    private final RecentWrites recent = new RecentWrites(RECENT_WRITES_BYTES);
    /**
     * Operations take the read lock and closing takes the write lock, because a call into a closed RocksDB crashes the
     * process.
     */
    private final ReadWriteLock lifetime = new ReentrantReadWriteLock();

    private boolean isClosed;

    private RocksStore(RocksDB database, List<ColumnFamilyHandle> handles, List<AutoCloseable> natives) {
        this.database = database;
        this.natives = natives;
        Iterator<ColumnFamilyHandle> inOrder = handles.iterator();
        defaultFamily = inOrder.next();
        for (Table table : Table.values()) {
            families.put(table, inOrder.next());
        }
    }

    /**
     * Opens the store, and creates it if it is missing.
     *
     * @throws IOException if another process has it open, or it is damaged
     * @throws StateMeshException {@link ValidatorErrors#OTHER_FORMAT}, without changing the store
     */
    public static RocksStore open(Path folder) throws IOException {
        Files.createDirectories(folder);
        RocksLibrary.load();
        requireFormat(folder);
        List<AutoCloseable> natives = new ArrayList<>();
        Cache cache = kept(natives, new LRUCache(CACHE_BYTES));
        BlockBasedTableConfig format = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setFilterPolicy(kept(natives, new BloomFilter(BLOOM_BITS, false)));
        ColumnFamilyOptions options = kept(natives, new ColumnFamilyOptions())
                .setTableFormatConfig(format)
                .setWriteBufferSize(WRITE_BUFFER_BYTES)
                .setCompressionType(CompressionType.LZ4_COMPRESSION);
        DBOptions settings = kept(natives, new DBOptions())
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setDbWriteBufferSize(WRITE_BUFFERS_BYTES)
                .setMaxTotalWalSize(MAX_WAL_BYTES)
                .setMaxManifestFileSize(MAX_METADATA_BYTES)
                .setMaxLogFileSize(MAX_METADATA_BYTES)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(KEPT_LOGS);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options));
        for (Table table : Table.values()) {
            descriptors.add(new ColumnFamilyDescriptor(
                    table.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII), options));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            RocksDB database = RocksDB.open(settings, folder.toString(), descriptors, handles);
            database.put(FORMAT_KEY, Keys.of(FORMAT));
            return new RocksStore(database, handles, natives);
        } catch (RocksDBException e) {
            closeAll(natives);
            throw unusable(folder, e);
        }
    }

    /** Checks the format read-only. A store has none if its first start was interrupted. */
    private static void requireFormat(Path folder) throws IOException {
        if (!Files.exists(folder.resolve("CURRENT"))) {
            return;
        }
        try (RocksDB database = RocksDB.openReadOnly(folder.toString())) {
            byte[] stored = database.get(FORMAT_KEY);
            long format = stored == null ? FORMAT : Keys.number(stored, 0);
            if (format != FORMAT) {
                throw new StateMeshException(
                        ValidatorErrors.OTHER_FORMAT,
                        "The chain's store '" + folder + "' has format " + format + "; this StateMesh reads format "
                                + FORMAT + ".",
                        "use the version of StateMesh that wrote it, or a later one",
                        "configure another folder, and let the node sync the chain again");
            }
        } catch (RocksDBException e) {
            throw unusable(folder, e);
        }
    }

    private static IOException unusable(Path folder, RocksDBException e) {
        return new IOException("the chain's store " + folder + " cannot be opened: " + e.getMessage(), e);
    }

    private static <T extends AutoCloseable> T kept(List<AutoCloseable> natives, T part) {
        natives.add(part);
        return part;
    }

    private void enter() {
        if (!tryEnter()) {
            throw new IllegalStateException("the chain's store is closed");
        }
    }

    private boolean tryEnter() {
        lifetime.readLock().lock();
        if (isClosed) {
            leave();
            return false;
        }
        return true;
    }

    private void leave() {
        lifetime.readLock().unlock();
    }

    private ColumnFamilyHandle family(Table table) {
        ColumnFamilyHandle handle = families.get(table);
        if (handle == null) {
            throw new IllegalStateException(table + " is missing");
        }
        return handle;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        Writes.Write last = recent.last(table, key);
        return last == null ? get(now, table, key) : last.value();
    }

    private byte @Nullable [] get(ReadOptions options, Table table, byte[] key) {
        enter();
        try {
            return database.get(family(table), options, key);
        } catch (RocksDBException e) {
            throw new BrokenStoreException("reading " + table, e);
        } finally {
            leave();
        }
    }

    @Override
    public void scan(Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
        try (ReadOptions options = new ReadOptions()) {
            scan(options, table, from, to, visitor);
        }
    }

    private void scan(ReadOptions options, Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
        enter();
        try (Slice end = to == null ? null : new Slice(to)) {
            if (end != null) {
                options.setIterateUpperBound(end);
            }
            try (RocksIterator entries = database.newIterator(family(table), options)) {
                for (entries.seek(from); entries.isValid(); entries.next()) {
                    if (!visitor.visit(entries.key(), entries.value())) {
                        return;
                    }
                }
                entries.status();
            }
        } catch (RocksDBException e) {
            throw new BrokenStoreException("reading " + table, e);
        } finally {
            leave();
        }
    }

    @Override
    public void write(Writes writes, Durability durability) {
        recent.during(writes, () -> writeBatch(writes, durability));
    }

    private void writeBatch(Writes writes, Durability durability) {
        enter();
        try (WriteBatch batch = new WriteBatch()) {
            for (Writes.Write write : writes.all()) {
                byte[] value = write.value();
                if (value == null) {
                    batch.delete(family(write.table()), write.key());
                } else {
                    batch.put(family(write.table()), write.key(), value);
                }
            }
            database.write(durability == Durability.POWER ? forPower : forProcess, batch);
        } catch (RocksDBException e) {
            throw new BrokenStoreException("writing", e);
        } finally {
            leave();
        }
    }

    /** Creates a RocksDB checkpoint in a new folder, which is almost free on the same file system. */
    public void copyTo(Path folder) throws IOException {
        enter();
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            checkpoint.createCheckpoint(folder.toString());
        } catch (RocksDBException e) {
            throw new IOException(
                    "cannot create a snapshot of the chain's store in " + folder + ": " + e.getMessage(), e);
        } finally {
            leave();
        }
    }

    @Override
    public Pinned pin() {
        enter();
        try {
            return new PinnedSnapshot();
        } finally {
            leave();
        }
    }

    private final class PinnedSnapshot implements Pinned {
        private final Snapshot snapshot = database.getSnapshot();
        private final ReadOptions options = new ReadOptions().setSnapshot(snapshot);

        @Override
        public byte @Nullable [] get(Table table, byte[] key) {
            return RocksStore.this.get(options, table, key);
        }

        @Override
        public void scan(Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
            try (ReadOptions scanOptions = new ReadOptions().setSnapshot(snapshot)) {
                RocksStore.this.scan(scanOptions, table, from, to, visitor);
            }
        }

        @Override
        public void close() {
            options.close();
            if (tryEnter()) {
                try {
                    database.releaseSnapshot(snapshot);
                } finally {
                    leave();
                }
            }
            snapshot.close();
        }
    }

    /** Waits for running operations. Later ones fail, except for reads that the cache serves. */
    @Override
    public void close() {
        lifetime.writeLock().lock();
        try {
            if (!isClosed) {
                isClosed = true;
                release();
            }
        } finally {
            lifetime.writeLock().unlock();
        }
    }

    private void release() {
        try {
            database.syncWal();
        } catch (RocksDBException e) {
            throw new BrokenStoreException("writing", e);
        } finally {
            families.values().forEach(ColumnFamilyHandle::close);
            defaultFamily.close();
            now.close();
            forProcess.close();
            forPower.close();
            database.close();
            closeAll(natives);
        }
    }

    private static void closeAll(List<AutoCloseable> natives) {
        for (AutoCloseable part : natives.reversed()) {
            try {
                part.close();
            } catch (Exception e) {
                throw new IllegalStateException("a native object cannot be closed", e);
            }
        }
    }
}
