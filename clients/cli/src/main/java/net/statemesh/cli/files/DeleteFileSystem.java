// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.validation.FileSystemValidation;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files delete}. Only {@code --purge} destroys data, and nothing deletes objects in a customer's own bucket. */
final class DeleteFileSystem extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Option(
            names = "--purge",
            description =
                    "Also destroy the stored passphrase, the metadata, and the data in the zone's bucket. Your own bucket is not changed.")
    private boolean purge;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "5m",
            converter = WaitOptions.Converter.class,
            description = "How long to wait for the metadata service to stop (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ofMinutes(5);

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteFileSystem(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        Optional<FileSystemView> fileSystem =
                purge && hasRemains(fileSystems) ? fileSystems.lookUp(name) : Optional.of(fileSystems.find(name));
        List<String> users = fileSystems.users(name);
        if (!users.isEmpty()) {
            throw new StateMeshException(
                    FileSystemErrors.CONFLICT,
                    "The file system '" + name + "' is in use.",
                    users.stream().limit(20).toList(),
                    List.of("delete these workloads, or deploy them without it, and wait until their pods are gone"));
        }
        if (!confirmation.given(
                session,
                purge
                        ? "Delete the file system '" + name
                                + "', and destroy its passphrase and its data in the zone? This cannot be undone."
                        : "Delete the file system '" + name + "'? Its data stays in the bucket.")) {
            return 1;
        }
        boolean hasMetadata = fileSystem
                .filter(present -> present.spec().showsExistingObjects())
                .isEmpty();
        boolean dropsVolume = purge || (hasMetadata && isBackedUp(fileSystems, console));
        for (String claim : fileSystems.claims(name)) {
            fileSystems.api().delete(ApiPaths.claims(fileSystems.project()) + "/" + claim);
        }
        fileSystem.ifPresent(_ -> fileSystems.remove(name, timeout));
        fileSystems
                .metadataVolume(name)
                .filter(_ -> dropsVolume)
                .ifPresent(volume -> fileSystems.volumes().delete(volume, purge));
        if (purge) {
            fileSystems.destroyZoneBucket(name);
            fileSystems.deleteKeys(name);
        } else if (!hasMetadata
                && fileSystems
                        .secret(FileSystemNames.keysSecret(name))
                        .filter(keys -> keys.containsKey(FileSystemNames.PASSPHRASE))
                        .isEmpty()) {
            fileSystems.deleteKeys(name);
        }
        console.done("deleted  file system " + name);
        fileSystem.ifPresent(deleted -> {
            FileSystemSpec.OwnBucket own = deleted.spec().bucket();
            if (hasMetadata && (own != null || !purge)) {
                console.progress(
                        "  kept  the data in " + deleted.bucket() + "; to use it again: statemesh files rebuild " + name
                                + (own == null ? "" : " --bucket " + own.url()));
            }
            print(name, deleted.document(), _ -> {});
        });
        return 0;
    }

    private boolean hasRemains(ProjectFileSystems fileSystems) {
        return FileSystemValidation.isName(name)
                && (fileSystems.secret(FileSystemNames.keysSecret(name)).isPresent()
                        || fileSystems.zoneBucket(name).isPresent());
    }

    /** Backs up the metadata now, and returns whether that worked. Otherwise its volume must be kept. */
    private boolean isBackedUp(ProjectFileSystems fileSystems, Console console) {
        try {
            new MetadataService(fileSystems, name).run(List.of("backup"));
            return true;
        } catch (StateMeshException e) {
            fileSystems
                    .metadataVolume(name)
                    .ifPresent(volume -> console.progress("  ! The volume " + volume.name()
                            + " is kept, because its metadata could not be backed up. " + e.sentence()));
            return false;
        }
    }
}
