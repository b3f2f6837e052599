// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.request.Verb;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.resource.WebhookConversion;
import net.statemesh.kube.embedded.schema.Fields;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.view.Versions;

/** Converts custom resources with their CRD's webhook, if it has one. */
record ConversionWebhooks(WebhookClient client) implements Versions {
    /** As in Kubernetes. */
    private static final int TIMEOUT_SECONDS = 30;

    @Override
    public List<ObjectNode> convert(ResourceCall call, String apiVersion, List<ObjectNode> objects) {
        ResourceType type = call.type();
        WebhookConversion conversion = type.conversion();
        if (conversion == null) {
            return RENAMING.convert(call, apiVersion, objects);
        }
        JsonNode webhook = conversion.webhook();
        ConversionReview review = new ConversionReview(
                webhook, apiVersion, objects, UUID.randomUUID().toString());
        JsonNode config = webhook.path("clientConfig");
        Supplier<byte[]> asking = () -> client.post(
                        config,
                        TIMEOUT_SECONDS,
                        review.question(),
                        call.exchange().channel().eventLoop())
                .join();
        try {
            // A running watch holds no in-flight slot that it could release.
            List<ObjectNode> converted = review.converted(
                    call.verb() == Verb.WATCH ? asking.get() : call.exchange().waitAside(call.http(), asking));
            Schema schema = conversion.schemas().getOrDefault(apiVersion, type.schema());
            converted.forEach(each -> Fields.prune(each, schema));
            return converted;
        } catch (IOException | CompletionException e) {
            throw ApiException.internal("conversion webhook for " + apiVersion + ", Kind=" + type.kind() + " failed: "
                    + WebhookClient.failure(config, TIMEOUT_SECONDS, e) + "; fix the webhook, or spec.conversion of "
                    + type.id());
        }
    }
}
