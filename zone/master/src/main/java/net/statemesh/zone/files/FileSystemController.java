// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.files;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Finalizers;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.exact.ExactFinalizers;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.plan.files.FileSystemPlanner;
import net.statemesh.zone.plan.files.FileSystemStep;
import net.statemesh.zone.plan.files.MountSecret;
import net.statemesh.zone.plan.files.ZoneBucket;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the Secrets, the Bucket, the Application and the status of each FileSystem, one planned write per pass. A
 * deleted FileSystem that was ever ready keeps serving while workloads use it, unless its project is deleted.
 */
public final class FileSystemController implements AutoCloseable {
    /**
     * The master cannot watch the Secrets of all projects, so it reads those of a file system again after this time.
     */
    private static final Duration SECRET_INTERVAL = Duration.ofSeconds(30);

    private static final Duration REMOVAL_POLL = Duration.ofMillis(500);

    private static final int PASSPHRASE_BYTES = 24;
    private static final Comparator<ObjectMeta> OLDEST_FIRST =
            Comparator.comparing(ObjectMeta::getCreationTimestamp).thenComparing(ObjectMeta::getName);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final ServiceImages images;
    private final Retention retention;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final SecureRandom random = new SecureRandom();
    private final Parts parts = new Parts();

    public FileSystemController(KubernetesClient client, ZoneCache cache, ServiceImages images, Retention retention) {
        this.client = client;
        this.cache = cache;
        this.images = images;
        this.retention = retention;
        retention.onChange(StoreKind.FILE_SYSTEM, queue::add);
        cache.fileSystems().addEventHandler(ChangeHandler.of(changed -> queue.add(ObjectKey.of(changed)), _ -> {}));
        cache.applications().addEventHandler(ChangeHandler.of(this::partChanged, this::partChanged));
        cache.buckets().addEventHandler(ChangeHandler.of(this::partChanged, this::bucketGone));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, _ -> {}));
        parts.keep(Workers.start("file-system", 1, queue, this::reconcile));
    }

    private void partChanged(HasMetadata part) {
        String name = Absent.map(part.getMetadata().getLabels()).get(FileSystemNames.LABEL);
        if (name != null) {
            queue.add(new ObjectKey(part.getMetadata().getNamespace(), name));
        }
    }

    /** The bucket of a deleted file system has no label, and a new one may wait for its name. */
    private void bucketGone(Bucket bucket) {
        String prefix = FileSystemNames.service("");
        if (bucket.name().startsWith(prefix)) {
            queue.add(new ObjectKey(
                    bucket.getMetadata().getNamespace(), bucket.name().substring(prefix.length())));
        }
    }

    private void podChanged(Pod pod) {
        Optional.ofNullable(cache.applications().getIndexer().getByKey(ZoneCache.applicationKey(pod)))
                .ifPresent(this::partChanged);
    }

    private void reconcile(ObjectKey key) {
        FileSystem found = cache.fileSystems().getIndexer().getByKey(key.toString());
        if (found == null
                || retention.isBeingRestored(found)
                || (found.isMarkedForDeletion() && !found.hasFinalizer(Finalizers.FILE_SYSTEM))) {
            return;
        }
        ZoneDependents project = new ZoneDependents(client, cache, key.namespace());
        if (project.isProjectActive()) {
            reconcile(ExactFinalizers.add(client, found, Finalizers.FILE_SYSTEM), project.read());
        } else if (found.isMarkedForDeletion()) {
            ExactFinalizers.remove(client, found, Finalizers.FILE_SYSTEM);
        } else {
            reconcile(found, project.read());
        }
    }

    private void remove(FileSystem fileSystem, Dependents dependents) {
        if (!hasBeenReady(fileSystem) || new FileSystemRemoval(retention, fileSystem).advance(dependents)) {
            ExactFinalizers.remove(client, fileSystem, Finalizers.FILE_SYSTEM);
        } else {
            queue.addAfter(ObjectKey.of(fileSystem), REMOVAL_POLL);
        }
    }

    private void reconcile(FileSystem fileSystem, Dependents dependents) {
        if (retention.isKept(fileSystem)) {
            remove(fileSystem, dependents);
            return;
        }
        ObjectKey key = ObjectKey.of(fileSystem);
        String project = fileSystem.getMetadata().getNamespace();
        String name = fileSystem.getMetadata().getName();
        ObjectKey service = new ObjectKey(project, FileSystemNames.service(name));
        Application application = cache.applications().getIndexer().getByKey(service.toString());
        Secret keys = secret(project, FileSystemNames.keysSecret(name));
        Secret mount = secret(project, FileSystemNames.mountSecret(name));
        FileSystemPlanner planner = new FileSystemPlanner(
                fileSystem,
                images.find("files", () -> queue.add(key)),
                keys == null ? null : entries(keys),
                zoneBucket(service, name),
                mount == null || !mount.hasOwnerReferenceFor(fileSystem)
                        ? null
                        : new MountSecret(entries(mount), mount.getMetadata().getResourceVersion()),
                application,
                cache.podsOfApplication(service));
        planner.lostPassphrase().ifPresent(passphrase -> restore(fileSystem, keys, passphrase));
        List<Dependent> users = fileSystem.isMarkedForDeletion() && hasBeenReady(fileSystem)
                ? dependents.ofFileSystem(name)
                : List.of();
        if (fileSystem.isMarkedForDeletion() && users.isEmpty()) {
            remove(fileSystem, dependents);
            return;
        }
        switch (folderTaken(fileSystem, dependents).orElseGet(planner::next)) {
            case FileSystemStep.GeneratePassphrase() -> {
                byte[] passphrase = new byte[PASSPHRASE_BYTES];
                random.nextBytes(passphrase);
                client.resource(secret(
                                metadata(fileSystem, FileSystemNames.keysSecret(name)),
                                Map.of(
                                        FileSystemNames.PASSPHRASE,
                                        HexFormat.of().formatHex(passphrase))))
                        .create();
                queue.add(key);
            }
            case FileSystemStep.CreateBucket() -> {
                Bucket bucket = new Bucket();
                bucket.setMetadata(metadata(fileSystem, FileSystemNames.service(name)));
                bucket.setSpec(BucketSpec.of(false));
                client.resource(bucket).create();
            }
            case FileSystemStep.WriteMountSecret(Map<String, String> entries) -> {
                write(secret(owned(fileSystem, FileSystemNames.mountSecret(name)), entries), mount);
                queue.add(key);
            }
            case FileSystemStep.Apply(ApplicationSpec spec) -> {
                Application wanted = new Application();
                wanted.setMetadata(
                        application == null
                                ? owned(fileSystem, FileSystemNames.service(name))
                                : application.getMetadata());
                wanted.setSpec(spec);
                write(wanted, application);
            }
            case FileSystemStep.Report(FileSystemStatus status) -> report(fileSystem, inUse(status, users));
        }
        queue.addAfter(key, users.isEmpty() ? SECRET_INTERVAL : ZoneDependents.POLL);
    }

    private static FileSystemStatus inUse(FileSystemStatus status, List<Dependent> users) {
        return users.isEmpty()
                ? status
                : new FileSystemStatus(
                        status.phase(),
                        Reason.IN_USE,
                        "The file system is deleted once these no longer use it: " + Dependent.summary(users) + ".",
                        status.observedGeneration(),
                        status.bucket());
    }

    /** Two services would delete each other's data. One that has started keeps the folder, and otherwise the older. */
    private Optional<FileSystemStep> folderTaken(FileSystem fileSystem, Dependents dependents) {
        if (hasStarted(fileSystem) || fileSystem.getSpec().showsExistingObjects()) {
            return Optional.empty();
        }
        ObjectMeta metadata = fileSystem.getMetadata();
        FileSystemSpec.OwnBucket own = fileSystem.getSpec().bucket();
        return dependents.ofFolder(metadata.getName(), own == null ? null : own.url()).stream()
                .flatMap(other -> Stream.ofNullable(cache.fileSystems()
                        .getIndexer()
                        .getByKey(new ObjectKey(metadata.getNamespace(), other.name()).toString())))
                .filter(other -> hasStarted(other) || OLDEST_FIRST.compare(other.getMetadata(), metadata) < 0)
                .findFirst()
                .map(other -> new FileSystemStep.Report(new FileSystemStatus(
                        FileSystemStatus.Phase.FAILED,
                        Reason.IN_USE,
                        "The folder is in use by the file system '"
                                + other.getMetadata().getName() + "'. Delete that one first, or choose another folder.",
                        metadata.getGeneration(),
                        null)));
    }

    private boolean hasStarted(FileSystem fileSystem) {
        ObjectMeta metadata = fileSystem.getMetadata();
        ObjectKey service = new ObjectKey(metadata.getNamespace(), FileSystemNames.service(metadata.getName()));
        return hasBeenReady(fileSystem) || cache.applications().getIndexer().getByKey(service.toString()) != null;
    }

    private static boolean hasBeenReady(FileSystem fileSystem) {
        return Absent.or(fileSystem.getStatus(), FileSystemStatus.NEW).hasBeenReady();
    }

    private void restore(FileSystem fileSystem, @Nullable Secret keys, String passphrase) {
        String name = FileSystemNames.keysSecret(fileSystem.getMetadata().getName());
        Secret base = keys == null ? secret(metadata(fileSystem, name), Map.of()) : keys;
        Map<String, String> restored = SecretData.encode(Map.of(FileSystemNames.PASSPHRASE, passphrase));
        write(base.edit().addToData(restored).build(), keys);
    }

    private ZoneBucket zoneBucket(ObjectKey key, String fileSystem) {
        Bucket bucket = cache.buckets().getIndexer().getByKey(key.toString());
        if (bucket == null) {
            return new ZoneBucket.Missing();
        }
        if (!fileSystem.equals(Absent.map(bucket.getMetadata().getLabels()).get(FileSystemNames.LABEL))) {
            return bucket.isMarkedForDeletion() ? new ZoneBucket.Leaving() : new ZoneBucket.Foreign();
        }
        BucketStatus status = bucket.getStatus();
        Secret secret = status != null && status.phase() == BucketStatus.Phase.READY
                ? secret(key.namespace(), BucketSecret.name(key.name(), BucketKey.DEFAULT.name()))
                : null;
        if (secret == null) {
            return new ZoneBucket.NotReady(status == null ? "" : Absent.or(status.message(), ""));
        }
        Map<String, String> entries = entries(secret);
        return new ZoneBucket.Ready(
                entries.getOrDefault(BucketSecret.S3_ENDPOINT, "") + "/"
                        + entries.getOrDefault(BucketSecret.BUCKET_NAME, ""),
                entries.getOrDefault(BucketSecret.REGION, ""),
                entries.getOrDefault(BucketSecret.ACCESS_KEY_ID, ""),
                entries.getOrDefault(BucketSecret.SECRET_ACCESS_KEY, ""));
    }

    private @Nullable Secret secret(String project, String name) {
        return ServicePermissions.secret(client, project, name);
    }

    private static Map<String, String> entries(Secret secret) {
        return Absent.map(secret.getData()).keySet().stream()
                .collect(Collectors.toMap(key -> key, key -> SecretData.entry(secret, key)));
    }

    private static Secret secret(ObjectMeta metadata, Map<String, String> entries) {
        return new SecretBuilder()
                .withMetadata(metadata)
                .addToData(SecretData.encode(entries))
                .build();
    }

    /** Sets no owner, for the passphrase and the Bucket, which must outlive the resource. */
    private static ObjectMeta metadata(FileSystem fileSystem, String name) {
        return new ObjectMetaBuilder()
                .withNamespace(fileSystem.getMetadata().getNamespace())
                .withName(name)
                .addToLabels(FileSystemNames.LABEL, fileSystem.getMetadata().getName())
                .build();
    }

    private static ObjectMeta owned(FileSystem fileSystem, String name) {
        return metadata(fileSystem, name)
                .edit()
                .addToOwnerReferences(ObjectMetadata.controllerReference(fileSystem))
                .build();
    }

    private <T extends HasMetadata> void write(T wanted, @Nullable T present) {
        if (present == null) {
            client.resource(wanted).create();
        } else {
            wanted.getMetadata().setResourceVersion(present.getMetadata().getResourceVersion());
            client.resource(wanted).update();
        }
    }

    private void report(FileSystem fileSystem, FileSystemStatus status) {
        if (!status.equals(fileSystem.getStatus())) {
            ExactStatus.write(client, FileSystem::new, fileSystem, status);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
