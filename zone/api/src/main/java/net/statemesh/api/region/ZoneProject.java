// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.region;

import java.util.Optional;
import net.statemesh.machine.DnsNames;

/** A project in a particular zone, written as {@code ZONE/PROJECT}. */
public record ZoneProject(String zone, String project) {
    public ZoneProject {
        if (!DnsNames.isLabel(zone) || !DnsNames.isLabel(project)) {
            throw new IllegalArgumentException("the names of a zone and a project must be DNS labels");
        }
    }

    /** Reads {@link #toString} or {@link #key}. */
    public static Optional<ZoneProject> parse(String text) {
        String[] parts = text.split("[/.]", -1);
        return parts.length == 2 && DnsNames.isLabel(parts[0]) && DnsNames.isLabel(parts[1])
                ? Optional.of(new ZoneProject(parts[0], parts[1]))
                : Optional.empty();
    }

    /** Returns {@code ZONE.PROJECT}, because a ConfigMap key cannot contain a slash. */
    public String key() {
        return zone + "." + project;
    }

    @Override
    public String toString() {
        return zone + "/" + project;
    }
}
