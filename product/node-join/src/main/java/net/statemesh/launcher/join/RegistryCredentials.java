// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.AtomicFile;

/**
 * The kubelet's credential provider for the zone's registry. The node's certificate authenticates a pull, and the provider adds the name of
 * the pod, which it reads from the pod's token. The token service then grants only that pod's images, and only if the pod is on this node.
 */
record RegistryCredentials(Path folder, String registry) {
    private static final String PROVIDER = "statemesh-registry";

    /** A script, because it runs for every pull. */
    private static final String SCRIPT = """
            #!/bin/sh
            claims=$(sed -n 's/.*"serviceAccountToken":"[^."]*[.]\\([^."]*\\)[.].*/\\1==/p' | tr _- /+ | base64 -d 2>/dev/null)
            pod=$(echo "$claims" | sed -n 's|.*"namespace":"\\([-a-z0-9]*\\)".*"pod":{"name":"\\([-.a-z0-9]*\\)".*|\\1/\\2|p')
            [ -n "$pod" ] || { echo "the request has no token that names a pod" >&2; exit 1; }
            cat <<RESPONSE
            {"apiVersion": "credentialprovider.kubelet.k8s.io/v1", "kind": "CredentialProviderResponse", "cacheKeyType": "Image",
             "auth": {"$1": {"username": "$2", "password": "$pod"}}}
            RESPONSE
            """;

    /** Writes the provider and its configuration, and returns the kubelet's options for them. */
    List<String> install() throws IOException {
        AtomicFile.write(folder.resolve(PROVIDER), SCRIPT.getBytes(UTF_8), AtomicFile.PROGRAM);
        PrivateFile.write(
                config(), """
                apiVersion: kubelet.config.k8s.io/v1
                kind: CredentialProviderConfig
                providers:
                  - name: %1$s
                    apiVersion: credentialprovider.kubelet.k8s.io/v1
                    matchImages: ["%2$s"]
                    args: ["%2$s", %3$s]
                    defaultCacheDuration: 0s
                    tokenAttributes: {serviceAccountTokenAudience: %4$s, cacheType: Token, requireServiceAccount: true}
                """.formatted(PROVIDER, registry, ImageRepository.POD_USER, GrantRoles.REGISTRY_AUDIENCE));
        return List.of(
                "--image-credential-provider-config=" + config(), "--image-credential-provider-bin-dir=" + folder);
    }

    Path config() {
        return folder.resolve("providers.yaml");
    }
}
