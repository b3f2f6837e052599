// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.validation.FileSystemValidation;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.deleted.DeletedStores;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectBuckets;
import net.statemesh.cli.store.ProjectFileSystems;

/** Deletes a file system with its claims. Nothing deletes objects in a customer's own bucket. */
public record FileSystemDeletion(ProjectFileSystems fileSystems) {
    /**
     * The result is empty if only the remains of a deleted file system were erased.
     *
     * @param purge whether its passphrase and its data in the zone are erased now
     * @param timeout for each step
     */
    public Operation<Optional<FileSystemView>> plan(String name, boolean purge, Duration timeout) {
        String question = "Delete the file system '" + name + "'"
                + (purge ? ", and erase its passphrase and its data in the zone?" : "?");
        OperationPlan.Builder plan = OperationPlan.asking(question);
        if (purge && fileSystems.lookUp(name).isEmpty() && hasRemains(name)) {
            plan.changes("Everything that the zone keeps of the deleted file system '" + name
                    + "' is erased. This cannot be undone.");
            return new Operation<>(plan.build(), listener -> {
                eraseRemains(name, timeout);
                listener.done("deleted  file system " + name);
                return Optional.empty();
            });
        }
        FileSystemView fileSystem = fileSystems.find(name);
        fileSystems.api().checkDeletion(fileSystems.path(name));
        describe(fileSystem, purge, plan);
        new Charges(fileSystems.api(), fileSystems.project())
                .endFor(StorePart.ofFileSystem(name, fileSystem.spec()), plan);
        return new Operation<>(plan.build(), listener -> {
            delete(fileSystem, purge, timeout, listener);
            return Optional.of(fileSystem);
        });
    }

    static void describe(FileSystemView fileSystem, boolean purge, OperationPlan.Builder plan) {
        String subject = "The file system '" + fileSystem.name() + "'";
        FileSystemSpec.OwnBucket own = fileSystem.spec().bucket();
        if (purge) {
            plan.changes(subject + " is erased with its passphrase. This cannot be undone.");
        } else if (fileSystem.spec().showsExistingObjects()
                || !fileSystem.status().hasBeenReady()) {
            plan.changes(subject + " is deleted. It has no data of its own.");
        } else {
            plan.changes(subject + " is deleted. It " + Sentences.RECOVERABLE + ".");
            if (own == null) {
                plan.costs(Sentences.objectsAreCharged(fileSystem.name()));
            }
        }
        if (own != null) {
            plan.stays("The objects in " + own.url() + " stay.");
        }
    }

    /** Deletes a file system whose users have just been deleted, so that it can be brought back. */
    void deleteReleased(FileSystemView fileSystem, Duration timeout, DeployListener listener) {
        Removals.awaitUnused(fileSystems.api(), fileSystems.path(fileSystem.name()));
        delete(fileSystem, false, timeout, listener);
    }

    private void delete(FileSystemView fileSystem, boolean purge, Duration timeout, DeployListener listener) {
        String name = fileSystem.name();
        FileSystemSpec.OwnBucket own = fileSystem.spec().bucket();
        boolean hasMetadata = !fileSystem.spec().showsExistingObjects();
        if (own != null && hasMetadata && !purge) {
            backUp(name, listener);
        }
        // An unbound claim would create the file system again.
        for (String claim : fileSystems.claims(name)) {
            fileSystems.api().delete(ApiPaths.claims(fileSystems.project()) + "/" + claim);
        }
        fileSystems.remove(name, timeout);
        if (purge) {
            deleted().purgeRemains(StoreKind.FILE_SYSTEM, name, Sentences.uidOf(fileSystem.document()));
        }
        if (own != null && (purge || (!hasMetadata && !hasPassphrase(name)))) {
            fileSystems.deleteKeys(name);
        }
        listener.done("deleted  file system " + name);
        if (own != null && hasMetadata) {
            listener.progress("  kept  the data in " + own.url() + "; to use it again: statemesh files rebuild " + name
                    + " --bucket " + own.url());
        } else if (hasMetadata && !purge) {
            listener.progress(Sentences.undoing(StoreKind.FILE_SYSTEM, name));
        }
    }

    /** A rebuild from the customer's bucket has only what the last backup of the metadata has. */
    private void backUp(String name, DeployListener listener) {
        try {
            new MetadataService(fileSystems, name).run(List.of("backup"));
        } catch (StateMeshException e) {
            listener.progress(
                    "  ! The metadata could not be backed up, so a rebuild lacks the latest changes. " + e.sentence());
            listener.progress(Sentences.undoing(StoreKind.FILE_SYSTEM, name));
        }
    }

    private boolean hasPassphrase(String name) {
        return fileSystems
                .secret(FileSystemNames.keysSecret(name))
                .filter(keys -> keys.containsKey(FileSystemNames.PASSPHRASE))
                .isPresent();
    }

    private boolean hasRemains(String name) {
        return FileSystemValidation.isName(name)
                && (fileSystems.secret(FileSystemNames.keysSecret(name)).isPresent()
                        || fileSystems.zoneBucket(name).isPresent()
                        || deleted().has(StoreKind.FILE_SYSTEM, name));
    }

    private void eraseRemains(String name, Duration timeout) {
        deleted().all().stream()
                .filter(store -> store.kind().equals(StoreKind.FILE_SYSTEM.word())
                        && store.name().equals(name))
                .forEach(store -> deleted().purge(store.id()).run(DeployListener.SILENT));
        // Earlier releases left the metadata volume and the bucket in the project.
        fileSystems
                .metadataVolume(name)
                .ifPresent(volume -> fileSystems.volumes().delete(volume, true));
        fileSystems
                .zoneBucket(name)
                .ifPresent(bucket -> BucketDeletion.erase(
                        new ProjectBuckets(fileSystems.api(), fileSystems.project()), new BucketView(bucket), timeout));
        fileSystems.deleteKeys(name);
    }

    private DeletedStores deleted() {
        return new DeletedStores(fileSystems.api(), fileSystems.project());
    }
}
