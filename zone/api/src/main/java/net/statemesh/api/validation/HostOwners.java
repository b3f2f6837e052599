// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.util.Optional;
import net.statemesh.api.application.Entrypoint;

/**
 * Looks up which project or application already uses a host name or path. An instance serves one validation, and
 * "other" is relative to the application being validated. Lookups reserve nothing.
 */
@FunctionalInterface
public interface HostOwners {
    /** Reports no holders, for clients that cannot see other projects. */
    HostOwners UNKNOWN = host -> Optional.empty();

    /** Returns another project whose application or Ingress holds the host, or has a prior claim to it. */
    Optional<String> otherProjectWith(String host);

    /** Whether the host is reserved for the buckets of another project. */
    default boolean isReserved(String host) {
        return false;
    }

    /** Returns the other application of this project that gets the entrypoint's host and path. */
    default Optional<String> otherApplicationAt(Entrypoint entrypoint) {
        return Optional.empty();
    }
}
