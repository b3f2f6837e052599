// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.deleted.DeletedStores;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import net.statemesh.cli.volumes.BucketOptions;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code files create} and {@code files rebuild}. If the service rejects the bucket or the passphrase while the command
 * waits, a newly created file system is removed again.
 */
@Command(
        footer =
                "%nWith --bucket, the keys come from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN and AWS_REGION, and the passphrase from STATEMESH_FILES_PASSPHRASE.")
final class CreateFileSystem extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Option(
            names = "--bucket",
            paramLabel = "URL",
            description =
                    "Your own bucket, as s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER (default: a bucket of the zone).")
    private @Nullable String bucket;

    @Option(
            names = "--existing-objects",
            description = "Show the objects that are in the bucket, read-only and under their own names.")
    private boolean existingObjects;

    @Mixin
    private final SizeOptions sizes = new SizeOptions();

    @Mixin
    private final BucketOptions connection = new BucketOptions();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private final boolean rebuild;

    CreateFileSystem(Session session, boolean rebuild) {
        super(session);
        this.rebuild = rebuild;
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        Credentials credentials = new Credentials(session.environment().variables());
        Map<String, String> keys = new HashMap<>();
        FileSystemSpec spec =
                sizes.applyTo(new FileSystemSpec(null, null, ownBucket(fileSystems, credentials, keys), rebuild, null));
        SizeOptions.validate(name, spec);
        ProjectLookup.require(fileSystems.api(), fileSystems.project());
        Optional<FileSystemView> present = fileSystems.lookUp(name);
        if (present.isPresent()) {
            return resume(fileSystems, present.get(), console);
        }
        DeletedStores deleted = new DeletedStores(fileSystems.api(), fileSystems.project());
        if (rebuild
                && bucket == null
                && fileSystems.zoneBucket(name).isEmpty()
                && deleted.has(StoreKind.FILE_SYSTEM, name)) {
            deleted.restore(StoreKind.FILE_SYSTEM.word() + "/" + name, wait.timeout())
                    .run(console);
            return finish(settled(fileSystems, fileSystems.find(name).document(), console), console);
        }
        Optional<Map<String, String>> stored = fileSystems.secret(FileSystemNames.keysSecret(name));
        if (!existingObjects) {
            requireFreeFolder(fileSystems, spec.bucket());
            passphrase(credentials, stored).ifPresent(passphrase -> keys.put(FileSystemNames.PASSPHRASE, passphrase));
        }
        boolean hadVolume = fileSystems.metadataVolume(name).isPresent();
        boolean hadBucket = fileSystems.zoneBucket(name).isPresent();
        if (bucket == null) {
            checkZoneBucket(hadBucket, hadVolume);
        }
        if (!keys.isEmpty()) {
            fileSystems.storeKeys(name, keys);
        }
        ObjectNode resource =
                Json.object().put("apiVersion", ApiGroup.API_VERSION).put("kind", "FileSystem");
        resource.putObject("metadata").put("name", name);
        resource.set("spec", Json.tree(spec));
        FileSystemView created = settled(fileSystems, fileSystems.api().create(fileSystems.path(), resource), console);
        Optional<StateMeshException> refusal = hadVolume && created.isReady() && bucket != null && !existingObjects
                ? probe(fileSystems)
                : Optional.empty();
        if (refusal.isPresent()
                || (created.status().phase() == FileSystemStatus.Phase.FAILED
                        && !created.status().hasBeenReady())) {
            fileSystems.remove(name, wait.timeout());
            fileSystems
                    .metadataVolume(name)
                    .filter(_ -> !hadVolume)
                    .ifPresent(volume -> fileSystems.volumes().delete(volume, true));
            if (!hadBucket) {
                fileSystems.destroyZoneBucket(name);
            }
            stored.ifPresentOrElse(before -> fileSystems.storeKeys(name, before), () -> fileSystems.deleteKeys(name));
        }
        if (refusal.isPresent()) {
            throw failure(refusal.get().sentence());
        }
        return finish(created, console);
    }

    /**
     * Tests the bucket's key, because a service that finds an earlier metadata volume starts without using the bucket.
     */
    private Optional<StateMeshException> probe(ProjectFileSystems fileSystems) {
        try {
            new MetadataService(fileSystems, name).run(List.of("probe"));
            return Optional.empty();
        } catch (StateMeshException e) {
            if (e.code().kind() == ErrorKind.USER) {
                return Optional.of(e);
            }
            session.console().progress("  ! The bucket's key was not tested. " + e.sentence());
            return Optional.empty();
        }
    }

    private FileSystemSpec.@Nullable OwnBucket ownBucket(
            ProjectFileSystems fileSystems, Credentials credentials, Map<String, String> keys) {
        if (bucket == null) {
            if (existingObjects || connection.isGiven()) {
                throw new StateMeshException(
                        FileSystemErrors.INVALID,
                        "--existing-objects, --ca-bundle and --addressing-style need --bucket.");
            }
            return null;
        }
        String url = BucketOptions.url("--bucket", bucket, credentials.variables());
        BackupAccess access = credentials.bucket(
                connection, url, new BackupAccess(FileSystemSpec.OwnBucket.DEFAULT_REGION, "", "", ""));
        keys.putAll(Credentials.entries(access));
        String reachable = fileSystems.fromPods(url);
        return new FileSystemSpec.OwnBucket(
                reachable, access.region(), access.virtualHosted() && reachable.equals(url), existingObjects);
    }

    private void requireFreeFolder(ProjectFileSystems fileSystems, FileSystemSpec.@Nullable OwnBucket own) {
        List<Dependent> writers = fileSystems.dependents().ofFolder(name, own == null ? null : own.url());
        if (!writers.isEmpty()) {
            String other = writers.getFirst().name();
            throw new StateMeshException(
                    FileSystemErrors.CONFLICT,
                    "The folder is in use by the file system '" + other
                            + "', and two file systems would delete each other's data.",
                    "copy the folder, and give the copy to --bucket",
                    "statemesh files delete " + other);
        }
    }

    /** Returns the passphrase to store. A stored one is never replaced, because it may be the only key to a deleted file system's data. */
    private Optional<String> passphrase(Credentials credentials, Optional<Map<String, String>> stored) {
        Optional<String> given = credentials.passphrase();
        Optional<String> kept = stored.map(entries -> entries.get(FileSystemNames.PASSPHRASE));
        if (given.isPresent() && kept.isPresent() && !given.get().equals(kept.get())) {
            throw new StateMeshException(
                    FileSystemErrors.CONFLICT,
                    "The Secret '" + FileSystemNames.keysSecret(name) + "' has another passphrase than "
                            + Credentials.PASSPHRASE + ".",
                    "unset the variable to use the stored passphrase, or choose another name",
                    "to give up the data that it protects: statemesh files delete " + name + " --purge");
        }
        if (given.isEmpty() && kept.isEmpty() && (bucket != null || rebuild)) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    Credentials.PASSPHRASE + " is not set, and the data in the bucket is encrypted with it.",
                    "export " + Credentials.PASSPHRASE + "=…",
                    "keep the passphrase outside the zone: the files cannot be read without it");
        }
        return given;
    }

    private void checkZoneBucket(boolean hasBucket, boolean hasVolume) {
        if (rebuild && !hasBucket) {
            throw new StateMeshException(
                    FileSystemErrors.NOT_FOUND,
                    "The project has no bucket of a file system '" + name + "'.",
                    "statemesh files rebuild " + name + " --bucket URL");
        }
        if (!rebuild && hasBucket && !hasVolume) {
            throw new StateMeshException(
                    FileSystemErrors.CONFLICT,
                    "The project still has the data of a deleted file system '" + name + "'.",
                    "to use it again: statemesh files rebuild " + name,
                    "to destroy it: statemesh files delete " + name + " --purge");
        }
    }

    /**
     * Rebuilds an existing file system that is not ready, as after the loss of its metadata. {@code create},
     * {@code --bucket} or a ready file system is a conflict.
     */
    private int resume(ProjectFileSystems fileSystems, FileSystemView present, Console console) {
        if (!rebuild || bucket != null || present.isReady() || present.spec().showsExistingObjects()) {
            throw new StateMeshException(
                    FileSystemErrors.CONFLICT,
                    "Project '" + fileSystems.project() + "' already has a file system '" + name + "'.",
                    List.of(present.state()),
                    List.of("choose another name", "statemesh files info " + name));
        }
        ObjectNode patch = Json.object();
        patch.putObject("spec").put("rebuild", true);
        return finish(
                settled(fileSystems, fileSystems.api().mergePatch(fileSystems.path(name), patch), console), console);
    }

    private FileSystemView settled(ProjectFileSystems fileSystems, JsonNode written, Console console) {
        return wait.wanted() ? fileSystems.await(name, wait.timeout(), console) : new FileSystemView(written);
    }

    private StateMeshException failure(@Nullable String cause) {
        return new StateMeshException(
                FileSystemErrors.FAILED,
                "The file system '" + name + "' cannot be " + (rebuild ? "rebuilt." : "created."),
                Stream.ofNullable(cause).toList(),
                List.of("correct the cause, and run the command again"));
    }

    private int finish(FileSystemView result, Console console) {
        if (result.isObserved() && result.status().phase() == FileSystemStatus.Phase.FAILED) {
            throw failure(result.status().message());
        }
        console.done((result.isReady() ? "ready  " : "accepted  ") + "file system " + name + " in " + result.bucket());
        console.progress("Next: statemesh deploy --name APPLICATION --shared " + name + ":/data");
        print(name, result.document(), _ -> {});
        return 0;
    }
}
