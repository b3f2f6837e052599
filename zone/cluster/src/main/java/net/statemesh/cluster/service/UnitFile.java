// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a service as a systemd unit, with the quoting of systemd.syntax(7). Pure. */
final class UnitFile {
    private UnitFile() {}

    static String name(String service) {
        return "statemesh-" + service + ".service";
    }

    static String text(Service service) {
        String command = service.command().stream().map(UnitFile::argument).collect(Collectors.joining(" \\\n    "));
        Stream<String> environment = service.environment().entrySet().stream()
                .map(variable -> "Environment=" + quoted(variable.getKey() + "=" + variable.getValue()));
        return """
                # StateMesh replaces this file. Put changes into a drop-in: systemctl edit %s
                [Unit]
                Description=%s
                Wants=network-online.target
                After=network-online.target%s
                StartLimitIntervalSec=0

                [Service]
                Type=exec
                ExecStart=%s
                Restart=always
                RestartSec=2
                TimeoutStopSec=20
                %s

                [Install]
                WantedBy=multi-user.target
                """.formatted(
                name(service.name()),
                service.description().replace("%", "%%"),
                service.unitSettings().stream()
                        .filter(UnitFile::isOrder)
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining()),
                command,
                Stream.concat(environment, service.unitSettings().stream().filter(line -> !isOrder(line)))
                        .collect(Collectors.joining("\n")));
    }

    private static boolean isOrder(String line) {
        return line.startsWith(Service.AFTER);
    }

    static String argument(String word) {
        return quoted(word).replace("$", "$$");
    }

    static String quoted(String word) {
        return '"'
                + word.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("%", "%%")
                + '"';
    }
}
