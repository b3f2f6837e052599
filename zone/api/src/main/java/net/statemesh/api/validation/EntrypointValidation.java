// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.route.RulesJson;

/** Validates the entrypoints of an application. */
record EntrypointValidation(Violations violations, ApplicationSpec spec, ZoneSettings zone, HostOwners owners) {
    void check() {
        Violations.Unique routes = violations.new Unique("a host, path and pathType that no other entrypoint has");
        int ruleChars = 0;
        for (int i = 0; i < spec.entrypoints().size(); i++) {
            Entrypoint entrypoint = spec.entrypoints().get(i);
            String field = "spec.entrypoints[" + i + "]";
            port(field + ".port", entrypoint);
            protocol(field, entrypoint, spec.entrypoints().subList(0, i));
            if (entrypoint.speaks() == Entrypoint.Protocol.HTTP) {
                routes.check(field, route(entrypoint));
            }
            if (entrypoint.host() != null) {
                host(field + ".host", entrypoint.host());
                owners.otherApplicationAt(entrypoint)
                        .ifPresent(other -> violations.add(new Violation(
                                field,
                                route(entrypoint),
                                "a host and path that are free; application '" + other + "' has them",
                                Reason.HOST_TAKEN)));
            }
            if (entrypoint.rules() != null) {
                RuleValidation.check(field + ".rules", entrypoint.rules(), entrypoint.speaks())
                        .forEach(violations::add);
                violations.require(
                        entrypoint.routePath().refused() == null,
                        field + ".path",
                        entrypoint.path(),
                        "a prefix or an exact path; a pattern is not matched, so its guard would protect nothing");
                ruleChars += RulesJson.tree(entrypoint.rules()).toString().length();
            }
        }
        violations.require(
                ruleChars <= RuleValidation.MAX_CHARS,
                "spec.entrypoints",
                ruleChars + " characters of rules",
                RuleValidation.MAX_CHARS + " at most, pages included");
    }

    private void port(String field, Entrypoint entrypoint) {
        PortSpec.Protocol transport = entrypoint.speaks().transport();
        List<Integer> declared = spec.containers().stream()
                .flatMap(container -> container.ports().stream())
                .filter(port -> port.protocol() == transport)
                .map(PortSpec::port)
                .distinct()
                .sorted()
                .toList();
        violations.require(
                entrypoint.port() != null && declared.contains(entrypoint.port()),
                field,
                entrypoint.port(),
                "a " + transport + " port that a container declares"
                        + (declared.isEmpty()
                                ? " (none does)"
                                : declared.stream().map(String::valueOf).collect(Collectors.joining(", ", ": ", ""))));
    }

    private void protocol(String field, Entrypoint entrypoint, List<Entrypoint> earlier) {
        Entrypoint.Protocol protocol = entrypoint.speaks();
        boolean isHttp = protocol == Entrypoint.Protocol.HTTP;
        boolean isUdp = protocol == Entrypoint.Protocol.UDP;
        boolean ownPort = protocol.hasOwnPort();
        violations.require(
                isHttp || entrypoint.path().equals("/"),
                field + ".path",
                entrypoint.path(),
                "none: only HTTP has paths");
        violations.require(
                entrypoint.proxyProtocol() == null
                        || (!isHttp && (!isUdp || entrypoint.proxyProtocol() == Entrypoint.ProxyProtocol.V2)),
                field + ".proxyProtocol",
                entrypoint.proxyProtocol(),
                isHttp ? "none: over HTTP, replicas get X-Forwarded-For" : "V2: only that version supports UDP");
        violations.require(
                !ownPort || entrypoint.host() == null,
                field + ".host",
                entrypoint.host(),
                "none: " + protocol.word() + " is routed by port");
        PortPool.of(protocol)
                .ifPresent(pool -> violations.require(
                        !pool.range(zone.edge()).isEmpty(),
                        field + ".protocol",
                        protocol.word(),
                        "another one: this zone has no " + pool + " ports; its administrator can add them with "
                                + pool.flag()));
        violations.require(
                earlier.stream()
                        .filter(other -> !isHttp || other.speaks() != protocol)
                        .noneMatch(entrypoint::collidesWith),
                field + (ownPort ? ".port" : ".host"),
                ownPort ? entrypoint.port() : entrypoint.host(),
                ownPort
                        ? "a port that no other entrypoint has for " + protocol.word()
                        : "a host of its own, such as db." + Hostnames.suffix(zone)
                                + ": a name serves HTTP or one TCP port");
    }

    private void host(String field, String host) {
        String accepted = "a name that ends with ." + Hostnames.suffix(zone);
        boolean inZone = Hostnames.isDnsName(host) && Hostnames.isInZone(host, zone);
        violations.require(inZone, field, host, accepted);
        violations.require(
                !host.equals(ConsoleNames.host(zone)),
                field,
                host,
                "another name, because the zone's console has this one");
        if (owners.isReserved(host)) {
            violations.add(new Violation(
                    field, host, accepted + " and is not reserved for another project's buckets", Reason.HOST_TAKEN));
        } else if (inZone) {
            owners.otherProjectWith(host)
                    .ifPresent(project -> violations.add(new Violation(
                            field,
                            host,
                            accepted + " and is free; project '" + project + "' has it",
                            Reason.HOST_TAKEN)));
        }
    }

    private static String route(Entrypoint entrypoint) {
        String host = entrypoint.host() == null ? "" : entrypoint.host();
        return host + entrypoint.path() + " (" + entrypoint.pathType() + ")";
    }
}
