// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.client.SignedText;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Json;

/** The requests that a wallet signs. They need no role in a project. */
record WalletHolder(BillingApi billing, SigningKey key) {
    private static final Duration SIGNATURE_LIFE = Duration.ofMinutes(15);

    JsonNode statement(String query) {
        String expires = Instant.now()
                .plus(SIGNATURE_LIFE)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        return post("/statement" + query, "expires", expires, BillingNames.statementMessage(zone(), expires));
    }

    JsonNode link(String project) {
        JsonNode links = statement("").path("links");
        return links.valueStream()
                .filter(link -> link.path("project").asText().equals(project))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        BillingErrors.NOT_FOUND,
                        "The wallet " + key.address() + " is not linked to the project '" + project + "'.",
                        links.valueStream()
                                .map(link -> "linked: " + link.path("project").asText())
                                .toList(),
                        List.of("select a linked project with --project")));
    }

    JsonNode unlink(JsonNode link) {
        String project = link.path("project").asText();
        return post(
                "/unlink",
                "project",
                project,
                BillingNames.unlinkMessage(
                        zone(), project, link.path("linkChallenge").asText()));
    }

    private JsonNode post(String path, String field, String value, String message) {
        return billing.post(
                "/v1/wallets/" + key.address() + path,
                Json.tree(Map.of(field, value, "signature", SignedText.sign(key, message))));
    }

    private String zone() {
        return billing.get("/v1/zone").path("zone").asText();
    }
}
