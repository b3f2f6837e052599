// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.manifest.Manifest;

/**
 * A planned change to one object.
 *
 * @param namespace empty for cluster-scoped kinds
 * @param replaces whether the existing object cannot be updated, and is deleted first
 * @param checked false if the zone can validate the object only after others have been written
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
