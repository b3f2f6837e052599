// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.List;
import net.statemesh.kube.embedded.status.Cause;

/** Validates the {@code clientConfig} and review versions of admission and conversion webhooks. */
public final class ClientConfigs {
    private ClientConfigs() {}

    public static void check(JsonNode webhook, String at, String versionsField, List<Cause> causes) {
        if (webhook.path(versionsField)
                .valueStream()
                .map(JsonNode::asText)
                .noneMatch(List.of("v1", "v1beta1")::contains)) {
            causes.add(Cause.required(at + "." + versionsField, "must specify one of v1, v1beta1"));
        }
        checkClient(webhook.path("clientConfig"), at + ".clientConfig", new FieldChecks(causes));
    }

    private static void checkClient(JsonNode client, String at, FieldChecks fields) {
        fields.exactlyOne(client, at, List.of("url", "service"));
        if (client.has("url") && !isPlainHttps(client.path("url").asText())) {
            fields.add(Cause.invalidText(
                    at + ".url",
                    client.path("url").asText(),
                    "must be https://host[:port][/path], without user, query or fragment"));
        }
        try {
            Base64.getDecoder().decode(client.path("caBundle").asText("").replaceAll("[\r\n]", ""));
        } catch (IllegalArgumentException e) {
            fields.add(Cause.invalidText(at + ".caBundle", "...", "must be PEM certificates in base64"));
        }
        JsonNode service = client.path("service");
        if (service.isObject()) {
            fields.required(service, at + ".service", "namespace");
            fields.required(service, at + ".service", "name");
            fields.between(service, at + ".service", "port", 1, FieldChecks.MAX_PORT);
            String path = service.path("path").asText("");
            if (!path.isEmpty() && (!path.startsWith("/") || !isPlainHttps("https://service" + path))) {
                fields.add(Cause.invalidText(at + ".service.path", path, "must be a path that starts with a '/'"));
            }
        }
    }

    private static boolean isPlainHttps(String url) {
        try {
            URI uri = new URI(url);
            return "https".equals(uri.getScheme())
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
