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
import net.statemesh.cli.volumes.BucketOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files update}. The metadata service restarts, and mounts wait for it. */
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
        FileSystemSpec spec = sizes.applyTo(fileSystems.find(name).spec());
        SizeOptions.validate(name, spec);
        if (!keys && (connection.isGiven() || !sizes.isGiven())) {
            throw FileSystemErrors.of(
                    FileSystemErrors.INVALID,
                    "Give --size, --metadata-size or --keys. --ca-bundle and --addressing-style need --keys.");
        }
        ObjectNode patch = FileSystemView.JSON.createObjectNode();
        ObjectNode change =
                patch.putObject("spec").putPOJO("size", spec.size()).putPOJO("metadataSize", spec.metadataSize());
        if (keys) {
            replaceKeys(fileSystems, spec.bucket(), change);
        }
        FileSystemView result = new FileSystemView(fileSystems.api().mergePatch(fileSystems.path(name), patch));
        if (wait.wanted()) {
            result = fileSystems.await(name, wait.timeout(), console);
            if (!result.isReady()) {
                throw new StateMeshException(
                        FileSystemErrors.FAILED,
                        "The metadata service of '" + name + "' cannot start with this change.",
                        List.of(result.state()),
                        List.of("correct the cause, and run the command again"));
            }
        }
        console.done("updated  file system " + name);
        if (keys) {
            console.progress("Running mounts keep the previous key. Restart their workloads before you revoke it.");
        }
        print(name, result.document(), _ -> {});
        return 0;
    }

    private void replaceKeys(
            ProjectFileSystems fileSystems, FileSystemSpec.@Nullable OwnBucket bucket, ObjectNode change) {
        if (bucket == null) {
            throw FileSystemErrors.of(
                    FileSystemErrors.INVALID, "--keys needs your own bucket, and '" + name + "' uses one of the zone.");
        }
        String caBundle = fileSystems
                .secret(FileSystemNames.keysSecret(name))
                .orElse(Map.of())
                .getOrDefault(FileSystemNames.CA_BUNDLE, "");
        BackupAccess access = new Credentials(session.environment().variables())
                .bucket(
                        connection,
                        bucket.url(),
                        new BackupAccess(bucket.region(), "", "", "", "", caBundle, bucket.virtualHosted()));
        fileSystems.storeKeys(name, Credentials.entries(access));
        change.put("restartNonce", UUID.randomUUID().toString());
        change.putObject("bucket").put("region", access.region()).put("virtualHosted", access.virtualHosted());
    }
}
