// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.watch.AlertDelivery;

/** What an operator wants its node to do about unpaid work. The node reads the file before each use. */
record EarningsChoices(boolean drainIfUnpaid, Optional<URI> webhook) {
    static final EarningsChoices DEFAULT = new EarningsChoices(false, Optional.empty());

    private static final String FILE = "earnings.json";
    private static final List<String> FIELDS = List.of("drainIfUnpaid", "webhook");

    static EarningsChoices in(Path settings) {
        Path file = settings.resolve(FILE);
        if (Files.notExists(file)) {
            return DEFAULT;
        }
        JsonNode json = Json.read(file, JsonNode.class);
        JsonNode drain = json.path("drainIfUnpaid");
        if (!json.isObject()
                || !json.propertyStream().map(Map.Entry::getKey).allMatch(FIELDS::contains)
                || !(drain.isBoolean() || drain.isMissingNode())) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The file '" + file
                            + "' is invalid. It must be an object with drainIfUnpaid (true or false), webhook (a URL), or both.");
        }
        return new EarningsChoices(
                drain.asBoolean(),
                Optional.ofNullable(json.get("webhook"))
                        .map(url -> AlertDelivery.webhook("The webhook in '" + file + "'", url.asText())));
    }
}
