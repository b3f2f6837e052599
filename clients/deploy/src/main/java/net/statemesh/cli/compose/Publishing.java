// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortSpec;

/**
 * Collects a service's ports and chooses the one that gets a public address. Under Compose a published port is usually
 * reachable from one machine, but here it would be open to the internet. Therefore it chooses only a port that is
 * declared as HTTP or is public already, and a note reports every decision that the file did not request.
 *
 * <p>It rejects protocols other than TCP and UDP, and {@link Translation} checks the targets' range. Published ports
 * and addresses are only hints: nothing binds to them.
 */
record Publishing(Value service, IntPredicate isPublic, Findings findings) {
    private static final String ASK = "for a public one, write the port as {target: PORT, app_protocol: http}";

    List<PortSpec> ports() {
        Stream<Value> exposed =
                service.get("expose").items().stream().flatMap(port -> PortSyntax.expand(port, findings).stream());
        return Stream.concat(service.get("ports").items().stream(), exposed)
                .flatMap(port -> port(port).stream())
                .distinct()
                .toList();
    }

    /** Returns at most one entrypoint, because an application has one generated host name. */
    List<Entrypoint> entrypoints() {
        List<Value> published = service.get("ports").items();
        Optional<Value> chosen = Stream.concat(
                        published.stream().filter(Publishing::isDeclaredHttp), published.stream())
                .filter(port -> obstacle(port).isEmpty())
                .findFirst();
        for (Value port : published) {
            if (chosen.filter(web -> target(web) == target(port)).isPresent()) {
                continue;
            }

            findings.note(
                    port,
                    "it gets no public address: " + obstacle(port).orElse("a service can have only one")
                            + "; services reach it by name",
                    chosen.isEmpty() && isTcp(port) ? ASK : "");
        }
        chosen.filter(port -> !isDeclaredHttp(port))
                .ifPresent(port -> findings.note(
                        port,
                        "port " + target(port) + " keeps its public https address",
                        "to make it private, write it under 'expose'"));
        return chosen.map(port -> Entrypoint.toPort(target(port))).stream().toList();
    }

    private Optional<String> obstacle(Value port) {

        if (!isTcp(port)) {
            return Optional.of("only HTTP gets one");
        }
        if (port.get("host_ip").isGiven() && !port.get("host_ip").text().matches("0\\.0\\.0\\.0|::|")) {
            return Optional.of("it is published to " + port.get("host_ip").shown() + " alone");
        }
        return isDeclaredHttp(port) || (!port.get("app_protocol").isGiven() && isPublic.test(target(port)))
                ? Optional.empty()
                : Optional.of("the file does not declare it public");
    }

    private Optional<PortSpec> port(Value port) {
        if (!isTcp(port) && !port.get("protocol").text().equalsIgnoreCase("udp")) {
            findings.refuse(port.get("protocol"), "tcp or udp");
            return Optional.empty();
        }
        return Optional.of(
                new PortSpec(null, target(port), isTcp(port) ? PortSpec.Protocol.TCP : PortSpec.Protocol.UDP));
    }

    private static boolean isDeclaredHttp(Value port) {
        return port.get("app_protocol").text().equalsIgnoreCase("http");
    }

    private static boolean isTcp(Value port) {
        return port.get("protocol").text().equalsIgnoreCase("tcp");
    }

    private static int target(Value port) {
        return Integer.parseInt(port.get("target").text());
    }
}
