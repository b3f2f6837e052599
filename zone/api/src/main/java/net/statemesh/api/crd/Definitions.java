// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Loads the CRDs that ship with this module. Each call returns new objects. A test fails if the YAML files differ from
 * the Java types.
 */
public final class Definitions {
    private static final List<String> FILES = List.of(
            "projects.yaml",
            "applications.yaml",
            "releases.yaml",
            "histories.yaml",
            "volumes.yaml",
            "runs.yaml",
            "sources.yaml",
            "builds.yaml",
            "filesystems.yaml",
            "virtualmachines.yaml",
            "buckets.yaml",
            "databases.yaml",
            "deletedstores.yaml",
            "customdomains.yaml");

    private Definitions() {}

    public static List<CustomResourceDefinition> all() {
        KubernetesSerialization serialization = new KubernetesSerialization();
        return FILES.stream().map(file -> read(serialization, file)).toList();
    }

    private static CustomResourceDefinition read(KubernetesSerialization serialization, String file) {
        try (InputStream yaml = Definitions.class.getResourceAsStream(file)) {
            if (yaml == null) {
                throw new IllegalStateException("missing from the class path: " + file);
            }
            return serialization.unmarshal(yaml, CustomResourceDefinition.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
