// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.ProjectBuckets;
import net.statemesh.machine.Json;

/** Prints the environment variables with which a client outside the zone uses a key. */
record KeyVariables(Session session, ProjectBuckets buckets) {
    void print(BucketView bucket, String key, Format format) {
        Map<String, String> variables = read(bucket, ProjectBuckets.key(bucket, key));
        if (format.isDocument()) {
            session.console().result(Documents.text(Json.tree(variables), format));
        } else {
            variables.forEach((name, value) ->
                    session.console().result("export " + name + "='" + value.replace("'", "'\\''") + "'"));
        }
    }

    private Map<String, String> read(BucketView bucket, BucketKey key) {
        JsonNode data = buckets.api()
                .find(ApiPaths.secrets(buckets.project()) + "/" + BucketSecret.name(bucket.name(), key.name()))
                .orElseThrow(() -> new StateMeshException(
                        BucketErrors.FAILED,
                        "The key '" + key.name() + "' has no credentials yet.",
                        "statemesh buckets info " + bucket.name()))
                .path("data");
        Map<String, String> variables = new LinkedHashMap<>();
        BucketSecret.ENTRIES.forEach(name -> variables.put(
                name, new String(Base64.getDecoder().decode(data.path(name).asText()), StandardCharsets.UTF_8)));
        String endpoint = variables.getOrDefault(BucketSecret.PUBLIC_ENDPOINT, "");
        variables.put(BucketSecret.ENDPOINT, endpoint);
        variables.put(BucketSecret.S3_ENDPOINT, endpoint);
        if (bucket.status().backend() == BucketStatus.Backend.ZONE && !hasPublicCertificates()) {
            Path authority = session.context().credentialsFolder().resolve("ca.crt");
            if (Files.isRegularFile(authority)) {
                variables.put("AWS_CA_BUNDLE", authority.toAbsolutePath().toString());
            }
        }
        return variables;
    }

    private boolean hasPublicCertificates() {
        return !buckets.api()
                .get(ApiPaths.zoneSettings())
                .at("/data/acme")
                .asText()
                .isEmpty();
    }
}
