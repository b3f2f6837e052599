// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.pki.ZoneIdentity;

/** Kubernetes clients of the zone's processes: mutual TLS with the files of one identity. */
public final class RoleClient {
    private RoleClient() {}

    public static KubernetesClient of(String server, Path pki, String identity) {
        return new KubernetesClientBuilder()
                .withConfig(config(server, pki, identity).build())
                .build();
    }

    /** With all rights of the administrator, under another name. */
    public static KubernetesClient ofAdministrator(String server, Path pki, String name) {
        Config config = config(server, pki, ZoneIdentity.ADMIN.name())
                .withImpersonateUsername(name)
                .withImpersonateGroups("system:masters")
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    /** Returns the files that a client of this identity reads once, when it is created. */
    public static List<Path> credentialFiles(Path pki, String identity) {
        return List.of(authority(pki), certificate(pki, identity), key(pki, identity));
    }

    private static ConfigBuilder config(String server, Path pki, String identity) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(server)
                .withCaCertFile(authority(pki).toString())
                .withClientCertFile(certificate(pki, identity).toString())
                .withClientKeyFile(key(pki, identity).toString())
                .withClientKeyAlgo("EC")
                .withNamespace("default");
    }

    private static Path authority(Path pki) {
        return pki.resolve("zone-ca.crt");
    }

    private static Path certificate(Path pki, String identity) {
        return pki.resolve(identity + ".crt");
    }

    private static Path key(Path pki, String identity) {
        return pki.resolve(identity + ".key");
    }
}
