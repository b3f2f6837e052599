// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A customer's own bucket outside the zone, on SeaweedFS. */
final class InternetBucket implements AutoCloseable {
    static final String KEY = "customer-key";

    private final String endpoint;
    private final Companion server;

    /** @param prefix the first three bytes of an address range for documentation, which no other test uses */
    InternetBucket(Path folder, String prefix) {
        endpoint = "http://" + prefix + ".2:8333";
        String script = Path.of(System.getProperty("statemesh.root", "."), "tests/acceptance/internet-bucket")
                .toString();
        server = Companion.script(
                folder.resolve("seaweedfs.log"),
                "exec \"$@\"",
                script,
                folder.resolve("seaweedfs").toString(),
                prefix,
                KEY);
        ZoneSubject.await().untilAsserted(() -> request("", "-X", "PUT"));
    }

    String url(String folder) {
        return endpoint + "/customer" + folder;
    }

    void put(String key, String content) {
        request("/" + key, "-X", "PUT", "-H", "Content-Type: text/plain", "--data-binary", content);
    }

    /** Returns the XML listing of the objects. */
    String listing() {
        return request("");
    }

    private String request(String path, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "--max-time",
                "30",
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "--user",
                KEY + ":" + KEY,
                "-H",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD"));
        command.addAll(List.of(options));
        command.add(url(path));
        return new Shell().run(command).succeeded();
    }

    @Override
    public void close() {
        server.close();
    }
}
