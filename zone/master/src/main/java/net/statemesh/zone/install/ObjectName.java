// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;
import java.util.Objects;

/**
 * Identifies an object of any kind.
 *
 * @param namespace empty for a cluster-scoped object
 */
record ObjectName(String apiVersion, String kind, String namespace, String name) {
    static ObjectName of(HasMetadata object) {
        return new ObjectName(
                object.getApiVersion(),
                object.getKind(),
                Objects.requireNonNullElse(object.getMetadata().getNamespace(), ""),
                object.getMetadata().getName());
    }

    /** Parses the output of {@link #toString}. */
    static ObjectName parse(String line) {
        String[] parts = line.split(" ", -1);
        if (parts.length != 3 || !parts[2].contains("/")) {
            throw new IllegalArgumentException("'" + line + "' is not 'APIVERSION KIND NAMESPACE/NAME'");
        }
        int slash = parts[2].indexOf('/');
        return new ObjectName(parts[0], parts[1], parts[2].substring(0, slash), parts[2].substring(slash + 1));
    }

    /** Returns a display name, for example {@code clusterrole statemesh-master}. */
    String spoken() {
        return kind.toLowerCase(Locale.ROOT) + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }

    @Override
    public String toString() {
        return apiVersion + " " + kind + " " + namespace + "/" + name;
    }
}
