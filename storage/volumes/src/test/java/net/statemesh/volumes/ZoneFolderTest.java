// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.machine.FreePorts;
import net.statemesh.objects.ObjectServer;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Permission;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.backup.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ZoneFolderTest extends VolumeFixture {
    private static final String FOLDER = "https://s3.unreachable.invalid/backup-data";
    private static final BackupAccess ACCESS = new BackupAccess("us-east-1", "writer", "secret-key", "words");
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    @Test
    void zoneBackupsGoToThePodOfTheProjectsObjectServer(@TempDir Path data) throws IOException {
        client.resource("""
                ---
                {apiVersion: statemesh.net/v1alpha1, kind: Bucket, metadata: {name: backup-data, labels: {%s: "true"}}, spec: {}}
                """.formatted(Labels.VOLUME_BACKUPS)).create();
        client.resources(net.statemesh.api.bucket.Bucket.class)
                .withName("backup-data")
                .subresource("status")
                .patch(MERGE, "{\"status\": {\"backend\": \"Zone\", \"url\": \"" + FOLDER + "\"}}");
        assertThatThrownBy(() -> open("default", FOLDER).get("a", 1)).hasMessageContaining("is not running");

        // The port is fixed, so the server takes a loopback address of its own.
        int unique = FreePorts.one();
        String address = "127." + (unique >> 8) + "." + (unique & 0xff) + ".11";
        client.resource("""
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: server, labels: {%s: %s}}, spec: {containers: [{name: a, image: a}]}}
                """.formatted(Labels.APPLICATION, ObjectServerNames.NAME))
                .create();
        client.pods()
                .withName("server")
                .subresource("status")
                .patch(
                        MERGE,
                        "{\"status\": {\"podIP\": \"" + address
                                + "\", \"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}]}}");
        try (ObjectServer server = ObjectServer.start(new ObjectServer.Options(
                        data, new InetSocketAddress(InetAddress.ofLiteral(address), ObjectServerNames.PORT)));
                Bucket root = open("default", FOLDER);
                Bucket below = open("default", FOLDER + "/restored/copy")) {
            server.declare(new Declaration(
                    1,
                    Declaration.DEFAULT_REGION,
                    List.of(),
                    List.of(Declaration.Bucket.named("backup-data")),
                    List.of(new Declaration.Key(
                            ACCESS.accessKey(), ACCESS.secretKey(), Map.of("*", Permission.ADMIN), false)),
                    List.of()));
            below.put("a", new byte[] {7});

            assertThat(root.get("restored/copy/a", 1)).contains(new byte[] {7});
            assertThat(Repository.open(root, "words", true).names()).isEmpty();
        }
        assertThat(open("stranger", FOLDER)).isSameAs(bucket);
        assertThat(open("default", FOLDER + "-other")).isSameAs(bucket);
    }

    private Bucket open(String project, String url) throws IOException {
        return ZoneFolder.open(client, project, url, ACCESS, (_, _) -> bucket);
    }
}
