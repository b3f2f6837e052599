// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Labels;
import org.jspecify.annotations.Nullable;

/**
 * Builds identifiers for the backend of a route: a port of an application, pod or Service. Two routes of a project have
 * the same backend if they share an identifier. Routers use this to apply one route's access restrictions to the other.
 */
public final class BackendIds {
    private BackendIds() {}

    public static String ofApplication(String name, int port) {
        return name + ":" + port;
    }

    public static String ofPod(String name, int port) {
        return "pod/" + name + ":" + port;
    }

    /**
     * Returns the identifiers of a path's Service. They do not depend on pods, so they also exist for an application
     * that has scaled to zero.
     */
    public static List<String> ofService(IngressPath path, @Nullable Service service) {
        if (path.service().isEmpty()) {
            return List.of();
        }
        String prefix = "service/" + path.service() + ":";
        List<String> ids = new ArrayList<>(List.of(prefix + path.port().getValue()));
        if (service != null) {
            path.portOf(service).ifPresent(port -> {
                ids.add(prefix + port.getPort());
                IntOrString target = port.getTargetPort();
                int number = Objects.requireNonNullElse(target == null ? null : target.getIntVal(), port.getPort());
                IngressPath.selectorOf(service)
                        .map(selector -> selector.get(Labels.APPLICATION))
                        .ifPresent(application -> ids.add(ofApplication(application, number)));
            });
        }
        return Collections.unmodifiableList(ids);
    }

    /** The name of the application, if the identifier is one of {@link #ofApplication}. */
    public static Optional<String> applicationOf(String id) {
        return id.contains("/") ? Optional.empty() : Optional.of(id.substring(0, id.lastIndexOf(':')));
    }
}
