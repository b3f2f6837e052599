// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import net.statemesh.kube.embedded.schema.Schema;

/**
 * Of a custom kind whose versions differ in more than their names.
 *
 * @param webhook {@code spec.conversion.webhook} of its definition
 * @param schemas by {@code group/version}, also of versions that are not served
 */
public record WebhookConversion(JsonNode webhook, String storedApiVersion, Map<String, Schema> schemas) {}
