// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.application.ProbeSpec;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.ServicePod;
import net.statemesh.api.price.ServiceSizes;

/**
 * Builds the Application of a file system. For existing objects, its only task is to check the bucket from inside the
 * zone.
 */
final class ServiceBlueprint {
    private ServiceBlueprint() {}

    /** @param secretVersion of the mount Secret, so that new keys restart the service */
    static ApplicationSpec of(FileSystem fileSystem, String image, String secretVersion) {
        FileSystemSpec spec = fileSystem.getSpec();
        List<String> arguments = spec.showsExistingObjects()
                ? List.of("check")
                : List.of(spec.rebuild() ? "rebuild" : "serve", Long.toString(Quantities.bytes(spec.size())));
        EnvVariable.SecretKey access = new EnvVariable.SecretKey(
                FileSystemNames.mountSecret(fileSystem.getMetadata().getName()), FileSystemNames.ACCESS);
        ApplicationSpecBuilder application = ApplicationSpec.of(ContainerSpec.of(ServicePod.CONTAINER, image)
                        .withCommand(ServicePod.command(arguments), List.of())
                        .withResources(ServiceSizes.METADATA_SERVICE)
                        .withPorts(List.of(PortSpec.tcp(ServicePod.PORT)))
                        .withProbes(ProbeSpec.tcp(ServicePod.PORT, 1), null, null))
                .secrets(List.of(new Mounts.Secret(ServicePod.ACCESS, access, "0444")))
                .restartNonce(nonce(spec, secretVersion))
                .drainSeconds(0)
                .progressDeadlineSeconds(ApplicationSpec.MAX_PROGRESS_DEADLINE_SECONDS)
                .automaticRollback(false);
        if (!spec.showsExistingObjects()) {
            application.volumes(List.of(new Mounts.Volume(
                    FileSystemNames.METADATA_VOLUME, ServicePod.VOLUME, spec.metadataSizeOrDefault(), null, false)));
        }
        return application.build();
    }

    private static String nonce(FileSystemSpec spec, String secretVersion) {
        return UUID.nameUUIDFromBytes((secretVersion + " " + spec.restartNonce()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
