// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.rehearsal;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.Main;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.role.KubeconfigAccess;

/**
 * {@code StorageRehearsal FOLDER} runs the storage services and the volume controller of a {@link RehearsalZone} in one
 * process, uses a volume, and exits. Their cache also serves enrolled nodes and control machines, where the storage
 * service is a Kubernetes client and requests its certificate.
 */
public final class StorageRehearsal {
    private static final String NAME = "rehearsal";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private StorageRehearsal() {}

    public static void main(String[] arguments) throws Exception {
        ZoneFolder folder = new ZoneFolder(Path.of(arguments[0]));
        start(() -> Programs.run(List.of(
                "volume-controller",
                "--config",
                RehearsalZone.controllerConfig(folder).toString())));
        start(() -> Main.main(new String[] {
            "run",
            "storage",
            "--config",
            RehearsalZone.storageConfig(folder, RehearsalZone.NODE).toString()
        }));
        start(() -> useApi(folder)).join(TIMEOUT);
        System.exit(0);
    }

    private static void useApi(ZoneFolder folder) throws IOException, InterruptedException {
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(KubeconfigAccess.read(folder.kubeconfig()))
                .build()) {
            client.configMaps().inAnyNamespace().inform().close();
            requestCertificate(client.getKubernetesSerialization());
            VolumeRehearsal.run(client, RehearsalZone.readStorageConfig(folder, RehearsalZone.STORAGE_NODE), TIMEOUT);
        }
    }

    /** The embedded API server does not sign certificates, so the request is only encoded and decoded. */
    private static void requestCertificate(KubernetesSerialization json) {
        String request = CertificateRequest.create(
                CertificateAuthority.generateKeys(new SecureRandom()), new Subject(NAME), AlternativeNames.dns(NAME));
        String encoded = json.asJson(new CertificateSigningRequestBuilder()
                .withNewSpec()
                .withRequest(request)
                .endSpec()
                .build());
        CertificateRequest.parse(json.unmarshal(encoded, CertificateSigningRequest.class)
                .getSpec()
                .getRequest());
    }

    private interface Work {
        void run() throws Exception;
    }

    /** A failure goes to the training's log, and leaves only some classes out of the cache. */
    private static Thread start(Work work) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (Exception e) {
                throw new IllegalStateException("a part of the rehearsal failed", e);
            }
        });
    }
}
