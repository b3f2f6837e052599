// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import net.statemesh.cli.volumes.BucketOptions;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files update}. A new quota or key restarts the metadata service, and mounts wait for it. */
final class UpdateFileSystem extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Option(
            names = "--keys",
            description =
                    "Replace the bucket's key with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN.")
    private boolean keys;

    @Mixin
    private final SizeOptions sizes = new SizeOptions();

    @Mixin
    private final BucketOptions connection = new BucketOptions();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    UpdateFileSystem(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        FileSystemSpec before = fileSystems.find(name).spec();
        FileSystemSpec spec = sizes.applyTo(before);
        SizeOptions.validate(name, spec);
        if (!keys && (connection.isGiven() || !sizes.isGiven())) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    "Give --size, --metadata-size or --keys. --ca-bundle and --addressing-style need --keys.");
        }
        if (spec.metadataSizeOrDefault().compareTo(before.metadataSizeOrDefault()) < 0) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    "--metadata-size is " + spec.metadataSize() + ": the accepted value is at least "
                            + before.metadataSizeOrDefault() + ", because a volume cannot shrink.");
        }
        ObjectNode change = Json.object().putPOJO("size", spec.size()).putPOJO("metadataSize", spec.metadataSize());
        FileSystemView result = keys ? replaceKeys(fileSystems, spec, change) : apply(fileSystems, change);
        console.done("updated  file system " + name);
        if (keys) {
            console.progress("Running mounts keep the previous key. Restart their workloads before you revoke it.");
        }
        print(name, result.document(), _ -> {});
        return 0;
    }

    private FileSystemView apply(ProjectFileSystems fileSystems, ObjectNode change) {
        FileSystemView result = patch(fileSystems, change);
        if (wait.wanted()) {
            result = fileSystems.await(name, wait.timeout(), session.console());
            if (!result.isReady()) {
                throw new StateMeshException(
                        FileSystemErrors.FAILED,
                        "The metadata service of '" + name + "' cannot start with this change.",
                        List.of(result.state()),
                        List.of("correct the cause, and run the command again"));
            }
        }
        return result;
    }

    private FileSystemView patch(ProjectFileSystems fileSystems, ObjectNode change) {
        return new FileSystemView(fileSystems
                .api()
                .mergePatch(fileSystems.path(name), Json.object().set("spec", change)));
    }

    /**
     * Only a pod can test a key, so the key is stored first. Any failure except {@link FileSystemErrors#TIMEOUT}
     * restores the previous one. With {@code --no-wait}, nothing tests it.
     */
    private FileSystemView replaceKeys(ProjectFileSystems fileSystems, FileSystemSpec spec, ObjectNode change) {
        FileSystemSpec.OwnBucket bucket = spec.bucket();
        if (bucket == null) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID, "--keys needs your own bucket, and '" + name + "' uses one of the zone.");
        }
        Map<String, String> stored =
                fileSystems.secret(FileSystemNames.keysSecret(name)).orElse(Map.of());
        BackupAccess previous = Credentials.stored(bucket, stored);
        BackupAccess defaults =
                new BackupAccess(bucket.region(), "", "", "", "", previous.caBundle(), bucket.virtualHosted());
        BackupAccess next =
                new Credentials(session.environment().variables()).bucket(connection, bucket.url(), defaults);
        try {
            FileSystemView result = apply(fileSystems, store(fileSystems, next, change));
            if (wait.wanted() && !bucket.existingObjects()) {
                new MetadataService(fileSystems, name).run(List.of("probe"));
            }
            return result;
        } catch (StateMeshException e) {
            if (!e.code().equals(FileSystemErrors.TIMEOUT)) {
                patch(fileSystems, store(fileSystems, previous, Json.object()));
                session.console().progress("  ! The previous key of '" + name + "' is restored.");
            }
            throw e;
        }
    }

    /** Stores a key, and adds its settings to the change. The nonce makes the master read the Secret at once. */
    private ObjectNode store(ProjectFileSystems fileSystems, BackupAccess access, ObjectNode change) {
        fileSystems.storeKeys(name, Credentials.entries(access));
        change.putObject("bucket").put("region", access.region()).put("virtualHosted", access.virtualHosted());
        return change.put("restartNonce", UUID.randomUUID().toString());
    }
}
