// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;

/** A file system that waits for the bucket that the master has created for it. Both stay until their project is deleted. */
record PlayedFileSystems(PlayedCloud zone, String project) {
    void run() {
        FileSystem wanted = new FileSystem();
        wanted.setMetadata(new ObjectMetaBuilder()
                .withNamespace(project)
                .withName("played-files")
                .build());
        wanted.setSpec(FileSystemSpec.DEFAULT);
        Resource<FileSystem> fileSystem = zone.admin().resource(wanted);
        fileSystem.create();
        await().until(
                        () -> fileSystem.require().getStatus(),
                        status -> status != null
                                && status.phase() == FileSystemStatus.Phase.PENDING
                                && String.valueOf(status.message()).startsWith("The bucket 'files-played-files'"));
    }
}
