// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Status;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.BucketRules;
import net.statemesh.objects.rules.PublicAccess;
import org.jspecify.annotations.Nullable;

/** The declaration in force, the buckets and their configuration. Keys and active buckets are served from memory. */
public final class Buckets {
    private static final String ENABLE_LOCK = "UPDATE buckets SET object_lock = 1, versioning = 'ENABLED' WHERE id = ?";
    private static final String ADD_DOCUMENT = "INSERT INTO documents VALUES (?, ?, ?)";
    private static final String ANY_PUBLIC_OBJECT =
            "SELECT 1 FROM versions INDEXED BY public WHERE bucket = ? AND " + Schema.IS_PUBLIC + " LIMIT 1";

    private record View(Declaration declaration, Map<String, Declaration.Key> keys, Map<String, Bucket> buckets) {}

    private final Database database;
    private final InstantSource clock;
    private final Map<Long, LongAdder> requests = new ConcurrentHashMap<>();
    private volatile View view = new View(Declaration.EMPTY, Map.of(), Map.of());

    Buckets(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
        view = database.read(sql -> load(sql, 0));
    }

    public Declaration declaration() {
        return view.declaration;
    }

    public Declaration.@Nullable Key key(String accessKeyId) {
        return view.keys.get(accessKeyId);
    }

    /** Returns the active buckets, sorted by name. */
    public Collection<Bucket> all() {
        return view.buckets.values();
    }

    public @Nullable Bucket find(String name) {
        return view.buckets.get(name);
    }

    public Bucket get(String name) {
        Bucket bucket = find(name);
        if (bucket == null) {
            throw missing(name);
        }
        return bucket;
    }

    static S3Exception missing(String name) {
        return S3Error.NO_SUCH_BUCKET.with("The bucket '" + name + "' does not exist.");
    }

    /**
     * Whether a caller without a key may do anything in an active bucket, through its declaration, its policy or an
     * ACL. A policy's denials and conditions are not considered, so only the result false is certain.
     */
    public boolean allowsAnonymous(String name) {
        Bucket bucket = find(name);
        if (bucket == null) {
            return false;
        }
        PublicAccess access = bucket.rules().access();
        return bucket.letsAnyoneRead()
                || (bucket.rules().policy().isPublic() && !access.block().ignoresPolicy())
                || access.letsAnyoneList()
                || (access.obeysAcls() && database.read(sql -> sql.number(ANY_PUBLIC_OBJECT, bucket.id())) != 0);
    }

    public void countRequest(Bucket bucket) {
        requests.computeIfAbsent(bucket.id(), id -> new LongAdder()).increment();
    }

    public List<Status.Bucket> usage() {
        return database.read(sql -> sql.list(
                "SELECT name, uid, state, bytes, objects, id FROM buckets ORDER BY name, id",
                row -> new Status.Bucket(
                        row.getString(1),
                        row.getString(2),
                        Status.State.valueOf(row.getString(3)),
                        row.getLong(4),
                        row.getLong(5),
                        requests.getOrDefault(row.getLong(6), new LongAdder()).sum())));
    }

    void forget(long bucket) {
        requests.remove(bucket);
    }

    /** Returns false, and changes nothing, if a declaration with a higher generation is in force. */
    public synchronized boolean declare(Declaration declaration) {
        if (declaration.generation() < declaration().generation()) {
            return false;
        }
        change(0, sql -> Declared.apply(sql, declaration, clock.millis()));
        return true;
    }

    /** Creates a bucket that the declaration does not manage, unless the name is taken. */
    public void create(String name, boolean hasObjectLock) {
        create(name, hasObjectLock, Map.of());
    }

    /** Also stores the first documents of the new bucket. */
    public synchronized void create(String name, boolean hasObjectLock, Map<BucketRules.Kind, byte[]> documents) {
        if (find(name) != null) {
            return;
        }
        if (all().size() >= Declaration.MAX_BUCKETS) {
            throw S3Error.TOO_MANY_BUCKETS.with("The server already has " + Declaration.MAX_BUCKETS + " buckets.");
        }
        change(0, sql -> {
            long id = sql.number(
                    "INSERT INTO buckets (uid, name, created, declared) VALUES (?, ?, ?, 0) RETURNING id",
                    UUID.randomUUID().toString(),
                    name,
                    clock.millis());
            if (hasObjectLock) {
                sql.update(ENABLE_LOCK, id);
            }
            for (Map.Entry<BucketRules.Kind, byte[]> document : documents.entrySet()) {
                sql.update(ADD_DOCUMENT, id, document.getKey().name(), document.getValue());
            }
        });
    }

    public void deleteIfEmpty(Bucket bucket) {
        change(bucket, sql -> {
            if (sql.number("SELECT 1 FROM versions WHERE bucket = ? LIMIT 1", bucket.id()) != 0) {
                throw S3Error.BUCKET_NOT_EMPTY.with("The bucket still has objects, versions or delete markers.");
            }
            sql.update("UPDATE buckets SET state = 'DELETING' WHERE id = ?", bucket.id());
        });
    }

    public void setVersioning(Bucket bucket, Bucket.Versioning versioning) {
        change(bucket, sql -> {
            if (versioning != Bucket.Versioning.ENABLED
                    && sql.number("SELECT object_lock FROM buckets WHERE id = ?", bucket.id()) != 0) {
                throw S3Error.INVALID_BUCKET_STATE.with("Versioning cannot be suspended in a bucket with object lock.");
            }
            sql.update("UPDATE buckets SET versioning = ? WHERE id = ?", versioning.name(), bucket.id());
        });
    }

    public Optional<byte[]> document(Bucket bucket, BucketRules.Kind kind) {
        return database.read(sql -> sql.first(
                "SELECT document FROM documents WHERE bucket = ? AND kind = ?",
                row -> row.getBytes(1),
                bucket.id(),
                kind.name()));
    }

    /**
     * Validates and stores a document, or removes it if it is null. An object lock document also enables object lock.
     */
    public void setDocument(Bucket bucket, BucketRules.Kind kind, byte @Nullable [] document) {
        BucketRules stated = BucketRules.NONE.with(bucket.name(), kind, document);
        change(bucket, sql -> {
            get(bucket.name()).rules().checkChange(kind, stated);
            if (kind == BucketRules.Kind.OBJECT_LOCK) {
                if (Usage.of(sql, bucket).versioning() != Bucket.Versioning.ENABLED) {
                    throw S3Error.INVALID_BUCKET_STATE.with("Object lock needs versioning. Enable versioning first.");
                }
                sql.update(ENABLE_LOCK, bucket.id());
            }
            sql.update("DELETE FROM documents WHERE bucket = ? AND kind = ?", bucket.id(), kind.name());
            if (document != null) {
                sql.update(ADD_DOCUMENT, bucket.id(), kind.name(), document);
            }
        });
    }

    private void change(Bucket bucket, Database.Change change) {
        change(bucket.id(), sql -> {
            Usage.of(sql, bucket);
            change.run(sql);
        });
    }

    /** The view is loaded inside the transaction, so a change that would not load is never stored. */
    private synchronized void change(long changedBucket, Database.Change change) {
        view = database.write(sql -> {
            change.run(sql);
            return load(sql, changedBucket);
        });
    }

    /** Parses the documents only of the changed bucket and of buckets that were not active. */
    private View load(Sql sql, long changedBucket) throws SQLException {
        Declaration declaration = sql.first(
                        "SELECT document FROM declaration", row -> Declaration.parse(row.getBytes(1)))
                .orElse(Declaration.EMPTY);
        Map<String, Bucket> buckets = new TreeMap<>();
        sql.scan(
                "SELECT id, name, created, declared, versioning, object_lock, public_read FROM buckets WHERE state = 'ACTIVE'",
                row -> {
                    long id = row.getLong(1);
                    String name = row.getString(2);
                    Bucket known = find(name);
                    BucketRules rules = known != null && known.id() == id && id != changedBucket
                            ? known.rules()
                            : loadRules(sql, id, name);
                    buckets.put(
                            name,
                            new Bucket(
                                    id,
                                    name,
                                    row.getLong(3),
                                    row.getBoolean(4),
                                    Bucket.Versioning.valueOf(row.getString(5)),
                                    row.getBoolean(6),
                                    row.getBoolean(7),
                                    rules));
                    return true;
                });
        return new View(
                declaration,
                declaration.keys().stream().collect(Collectors.toMap(Declaration.Key::accessKeyId, key -> key)),
                buckets);
    }

    private static BucketRules loadRules(Sql sql, long id, String name) throws SQLException {
        BucketRules rules = BucketRules.NONE;
        for (Map.Entry<String, byte[]> document : sql.list(
                "SELECT kind, document FROM documents WHERE bucket = ?",
                row -> Map.entry(row.getString(1), row.getBytes(2)),
                id)) {
            rules = rules.with(name, BucketRules.Kind.valueOf(document.getKey()), document.getValue());
        }
        return rules;
    }
}
