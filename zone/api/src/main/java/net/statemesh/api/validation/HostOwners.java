// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.util.Optional;
import net.statemesh.api.application.Entrypoint;

/** Who holds a host, or a path of it, already. */
@FunctionalInterface
public interface HostOwners {
    /** Knows of none: what a client uses that cannot see other projects. */
    HostOwners UNKNOWN = host -> Optional.empty();

    /** Name of the project, other than the asking one, whose application holds the host. */
    Optional<String> otherProjectWith(String host);

    /** Whether the host is reserved for the buckets of another project. */
    default boolean isReserved(String host) {
        return false;
    }

    /** Name of the application of the same project that gets the requests for this host and path instead. */
    default Optional<String> otherApplicationAt(Entrypoint entrypoint) {
        return Optional.empty();
    }
}
