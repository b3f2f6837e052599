// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.SelfReviews;

/**
 * Records on an application who changed it, by the name under which the API server knows the caller. Kubernetes itself
 * records only the field manager. The embedded API server, or an admission policy, adds an annotation of its own, which
 * a client cannot forge and which takes precedence.
 */
public final class Authorship {
    private Authorship() {}

    public static void sign(ObjectNode object, ApiClient api) {
        object.withObject("/metadata/annotations").put(Annotations.CHANGED_BY, new SelfReviews(api).name());
    }

    /** Removes the author annotations, for showing a manifest as the user's own. */
    public static void unsign(ObjectNode object) {
        ObjectNode metadata = object.withObject("/metadata");
        ObjectNode annotations = metadata.withObject("/annotations");
        annotations.remove(List.of(Annotations.CHANGED_BY, Annotations.AUTHOR));
        if (annotations.isEmpty()) {
            metadata.remove("annotations");
        }
    }
}
