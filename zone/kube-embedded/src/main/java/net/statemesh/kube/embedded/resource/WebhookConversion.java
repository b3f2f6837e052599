// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import net.statemesh.kube.embedded.schema.Schema;

/**
 * The conversion settings of a CRD.
 *
 * @param webhook its {@code spec.conversion.webhook}
 * @param schemas by {@code group/version}, including unserved versions
 */
public record WebhookConversion(JsonNode webhook, String storedApiVersion, Map<String, Schema> schemas) {}
