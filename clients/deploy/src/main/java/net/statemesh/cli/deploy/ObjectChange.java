// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.manifest.Manifest;

/**
 * What is going to happen to an object.
 *
 * @param namespace empty for kinds of the whole zone
 * @param replaces the present one cannot be changed, and is deleted first
 * @param checked false where the zone can tell only once others are written
 */
public record ObjectChange(
        Manifest manifest, String collection, String namespace, Plan.Kind change, boolean replaces, boolean checked) {
    String path() {
        return collection + "/" + ApiPaths.encode(manifest.name());
    }

    String line(boolean dryRun) {
        return manifest + (namespace.isEmpty() ? "" : "  project " + namespace) + "  " + (dryRun ? "would be " : "")
                + change.name().toLowerCase(Locale.ROOT)
                + (dryRun && !checked ? ObjectWrites.UNCHECKED : "");
    }

    public ObjectNode document() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("kind", manifest.kind())
                .put("name", manifest.name())
                .put("project", namespace)
                .put("change", change.name().toLowerCase(Locale.ROOT));
    }
}
