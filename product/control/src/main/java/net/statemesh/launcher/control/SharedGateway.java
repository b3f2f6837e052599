// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import net.statemesh.api.SystemNames;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.zone.exact.ServerSideApply;

/** The Secret through which all control machines of a zone get its region and its gateway keys. */
public final class SharedGateway {
    private static final String SECRET = "region-gateway";
    private static final String REGION = "region";
    private static final String KEYS = "keys.json";

    private SharedGateway() {}

    public static void publish(KubernetesClient administrator, ZoneFolder folder) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(SECRET)
                .endMetadata()
                .addToData(
                        REGION,
                        base64.encodeToString(
                                RegionRecord.in(folder).orElseThrow().region().getBytes(StandardCharsets.UTF_8)))
                .addToData(
                        KEYS,
                        base64.encodeToString(
                                Files.readAllBytes(RegionRecord.home(folder).resolve(KEYS))))
                .build();
        administrator.resource(secret).patch(ServerSideApply.as("statemesh-region"), secret);
    }

    /** Makes this machine a gateway candidate if the zone is in a region. Returns whether it has become one now. */
    public static boolean adopt(KubernetesClient administrator, ZoneFolder folder) throws IOException {
        Secret secret = RegionRecord.in(folder).isPresent()
                ? null
                : administrator
                        .secrets()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withName(SECRET)
                        .get();
        if (secret == null) {
            return false;
        }
        Base64.Decoder base64 = Base64.getDecoder();
        PrivateFile.write(
                RegionRecord.home(folder).resolve(KEYS),
                base64.decode(secret.getData().get(KEYS)));
        RegionRecord.write(
                folder, new String(base64.decode(secret.getData().get(REGION)), StandardCharsets.UTF_8), List.of());
        return true;
    }
}
