// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;

/**
 * Finds a path whose storage would change between a volume and a file system. The service would then start without its
 * data.
 */
public final class ChangedSharing {
    private ChangedSharing() {}

    /** Compares a service with the spec that is deployed for it. */
    public static Optional<Finding> of(Workload workload, ApplicationSpec deployed) {
        Optional<Finding> toFileSystem = deployed.volumes().stream()
                .filter(volume -> workload.spec().shared().stream()
                        .anyMatch(shared -> shared.path().equals(volume.path())))
                .findFirst()
                .map(volume -> new Finding(
                        true,
                        workload.place(),
                        "its data at " + volume.path() + " is on the volume '" + volume.claim(workload.name())
                                + "', and the shared file system would begin empty",
                        "save the data with statemesh apps copy, and run statemesh apps delete " + workload.name()));
        return toFileSystem.or(() -> deployed.shared().stream()
                .filter(shared -> workload.spec().volumes().stream()
                        .anyMatch(volume -> volume.path().equals(shared.path())))
                .findFirst()
                .map(shared -> new Finding(
                        true,
                        workload.place(),
                        "its data at " + shared.path() + " is in the file system '" + shared.name()
                                + "', and the volume would begin empty",
                        "to keep the file system, give the volume x-statemesh: {shared: true}")));
    }
}
