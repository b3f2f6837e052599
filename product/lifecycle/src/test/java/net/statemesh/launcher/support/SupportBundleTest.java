// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.launcher.status.StatusSource;
import net.statemesh.machine.AtomicFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupportBundleTest {
    private static final String SECRET = "hunter2";

    @TempDir
    Path root;

    @Test
    void stoppedZoneGivesItsComponentsLogsAndNoOtherFile() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        JsonFile.write(
                folder.zoneJson(),
                new ZoneRecord(
                        "z",
                        "z.localhost",
                        1,
                        2,
                        3,
                        127,
                        "127.0.0.1:4",
                        List.of(new ZoneRecord.NodeRecord("node-1", "none", "127.0.0.1", "10.127.1.0/24")),
                        List.of()));
        for (String file : List.of(
                "pki/admin.key",
                "account.key",
                "master/objects.sqlite",
                "alertmanager/config.yml",
                "logs/access.log",
                "logs/notes.log")) {
            PrivateFile.write(root.resolve(file), SECRET);
        }
        Files.createSymbolicLink(folder.log("registry"), folder.accountKey());
        Files.writeString(folder.log("master"), "event=started\nevent=refused password=" + SECRET);

        Map<String, String> files = unpack(new StatusSource.Local(folder));

        assertThat(files).containsOnlyKeys("version.txt", "status.json", "omissions.txt", "logs/master.log");
        assertThat(files.toString())
                .contains("event=started", "event=refused", "the zone is stopped")
                .doesNotContain(SECRET);
        assertThat(files.get("omissions.txt")).contains("registry", "objects");
    }

    @Test
    void objectsKeepOnlyTheListedFields() throws IOException {
        byte[] list = """
                {"items": [{"metadata": {"name": "shop", "annotations": {"applied": "hunter2"}}, "spec": {"env": "hunter2"},
                  "status": {"phase": "Healthy", "message": "hunter2", "conditions": [{"message": "token: hunter2"}]}}]}""".getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(RolePages.onLoopback(0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, list.length);
                exchange.getResponseBody().write(list);
            }
        });
        server.start();
        try {
            Kubeconfig identity = new Kubeconfig(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "admin", null, null, null, SECRET);
            Map<String, String> files = unpack(new StatusSource.Remote(() -> new ApiClient(identity)));
            assertThat(files.get("applications.json")).contains("shop", "Healthy");
            assertThat(files.toString()).doesNotContain(SECRET);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AWS_SECRET_ACCESS_KEY=hunter2",
                "{\\\"password\\\": \\\"two words hunter2\\\"}",
                "sent Bearer hunter2",
                "404: Cannot POST /hooks/hunter2",
                "run --token hunter2",
                "postgres://billing:hunter2@db:5432",
                "postgres://billing:hunter2/x@db",
                "Post \"https://hooks.example.test/T1/hunter2\": EOF",
                "https://example.test?sig=hunter2",
                "ALTER ROLE a PASSWORD 'hunter2'",
                "container &Container{Name:a,Env:[]EnvVar{EnvVar{Name:A,Value:hunter2",
                "got eyJhbGciOiJF.hunter2.abc",
                "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGhunter2/9AwEHBG0wawIBAQQg\nhunter2=\n-----END PRIVATE KEY-----",
                "signs with 0x4c0883a69102937d6231471b5dbb6204hunter2",
                "peer yAnz5TF+lXXJte14/hunter2+hd2rYUIgJBgB3fBmk="
            })
    void secretsInTextAreRemoved(String line) {
        assertThat(Redaction.of("before\n" + line + "\nafter"))
                .doesNotContain(SECRET)
                .startsWith("before\n")
                .endsWith("\nafter");
    }

    @Test
    void ordinaryLinesStayReadable() {
        String line =
                "2027-01-01T12:00:00Z WARN uid=6f1c2a9e-0b7d-4c3e-9a55-1d2e3f405162 file=/var/lib/statemesh/zone/etcd KubernetesClientException at https://10.32.0.1:6443";
        assertThat(Redaction.of(line)).isEqualTo(line);
    }

    private Map<String, String> unpack(StatusSource source) throws IOException {
        Path archive = root.resolve("bundle.tar.gz");
        SupportBundle.of(source).write(archive);
        assertThat(Files.getPosixFilePermissions(archive)).isEqualTo(AtomicFile.OWNER_ONLY);
        Map<String, String> files = new TreeMap<>();
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                files.put(
                        entry.getName().replace("statemesh-support/", ""),
                        new String(tar.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
