// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.List;
import java.util.Objects;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortPool;

/** The host names and URLs in an application's status. */
record Hosts(List<String> names, List<String> urls) {
    /** Computes them from the spec, or keeps the previous ones unless {@code granted}. */
    static Hosts of(Observation seen, boolean granted) {
        if (!granted) {
            return seen.application().getStatus() == null
                    ? new Hosts(List.of(), List.of())
                    : new Hosts(
                            seen.application().getStatus().hosts(),
                            seen.application().getStatus().urls());
        }
        String generated = Hostnames.generated(seen.application().getMetadata().getName(), seen.id(), seen.zone());
        List<Entrypoint> entrypoints = seen.application().getSpec().entrypoints();
        return new Hosts(
                entrypoints.stream()
                        .map(entrypoint -> Objects.requireNonNullElse(entrypoint.host(), generated))
                        .distinct()
                        .toList(),
                entrypoints.stream()
                        .map(entrypoint -> url(seen, entrypoint, generated))
                        .distinct()
                        .toList());
    }

    private static String url(Observation seen, Entrypoint entrypoint, String generated) {
        String host = Objects.requireNonNullElse(entrypoint.host(), generated);
        return switch (entrypoint.speaks()) {
            case HTTP -> seen.zone().httpsUrl(host) + (entrypoint.path().equals("/") ? "" : entrypoint.path());
            case TCP, PASSTHROUGH -> "tls://" + host + ":" + seen.zone().httpsPort();
            case UDP, RAWTCP -> {
                PortPool pool = PortPool.of(entrypoint.speaks()).orElseThrow();
                yield pool.scheme() + "://" + host + ":"
                        + pool.held(seen.application().state()).get(String.valueOf(entrypoint.port()));
            }
        };
    }
}
