// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ApiPaths;

/** Hands the project what opens a bucket. It comes from variables: arguments can be seen by everybody on the machine. */
record BucketKeys(ProjectVolumes volumes, Map<String, String> variables) {
    static final String HELP =
            " Keys come from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and STATEMESH_BACKUP_PASSPHRASE, and stay in the project.";

    private static final List<String> NEEDED =
            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "STATEMESH_BACKUP_PASSPHRASE");

    /** Also {@code s3://BUCKET/FOLDER}, at AWS_ENDPOINT_URL or at Amazon. */
    String url(String option, String typed) {
        String endpoint = variables
                .getOrDefault("AWS_ENDPOINT_URL", "https://s3." + region() + ".amazonaws.com")
                .replaceFirst("/$", "");
        String url =
                typed.replaceFirst("^s3:/", Matcher.quoteReplacement(endpoint)).replaceFirst("/$", "");
        if (!BackupAccess.URL.matcher(url).matches()) {
            throw VolumeErrors.of(
                    CliErrors.USAGE,
                    option + " is '" + typed.replaceFirst("//.*@", "//…@")
                            + "': accepted is s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER, of letters, digits, '.', '_' and '-'.");
        }
        return url;
    }

    /** Those that the project has stay unless all are given. Running the result puts back what was there. */
    Runnable store(String url) {
        Optional<JsonNode> secret = volumes.api().find(path());
        JsonNode before = secret.map(found -> found.path("data").get(BackupAccess.keyOf(url)))
                .orElse(JsonNodeFactory.instance.nullNode());
        List<String> values = NEEDED.stream()
                .map(name -> variables.getOrDefault(name, "").replaceFirst("\r$", ""))
                .toList();
        if (values.contains("")) {
            if (before.isNull()) {
                throw VolumeErrors.of(
                        CliErrors.USAGE,
                        NEEDED.get(values.indexOf("")) + " is not set, and the project has no keys for " + url + ".",
                        "export " + String.join("=… ", NEEDED) + "=…",
                        "keep the passphrase outside the zone: no backup opens without it");
            }
            return () -> {};
        }
        if (secret.isEmpty()) {
            ObjectNode empty = JsonNodeFactory.instance
                    .objectNode()
                    .put("apiVersion", "v1")
                    .put("kind", "Secret");
            empty.putObject("metadata").put("name", BackupAccess.SECRET);
            volumes.api().create(ApiPaths.secrets(volumes.project()), empty);
        }
        String json = new ObjectMapper()
                .valueToTree(new BackupAccess(region(), values.get(0), values.get(1), values.get(2)))
                .toString();
        set(url, JsonNodeFactory.instance.binaryNode(json.getBytes(StandardCharsets.UTF_8)));
        return () -> set(url, before);
    }

    private void set(String url, JsonNode value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("data").set(BackupAccess.keyOf(url), value);
        volumes.api().mergePatch(path(), patch);
    }

    private String path() {
        return ApiPaths.secrets(volumes.project()) + "/" + BackupAccess.SECRET;
    }

    private String region() {
        return variables
                .getOrDefault("AWS_REGION", variables.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"))
                .strip();
    }
}
