// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;
import net.statemesh.machine.DnsNames;

/**
 * A process that a machine keeps running. No service waits until another is ready, so each one must retry or exit
 * while it lacks a dependency.
 *
 * @param name a DNS label; the systemd unit is {@code statemesh-NAME.service}
 * @param command the executable and its arguments, which every user of the machine can read
 * @param revision identifies the inputs that the process reads at startup; a service is restarted when any of its
 *     fields changes
 * @param unitSettings additional lines of the unit's {@code [Service]} section, which apply only under systemd,
 *     except for the {@linkplain #niceness priority}
 */
public record Service(
        String name,
        String description,
        List<String> command,
        Map<String, String> environment,
        String revision,
        List<String> unitSettings) {
    static final String AFTER = "After=";
    private static final String NICE = "Nice=";

    public Service {
        if (!DnsNames.isLabel(name) || command.isEmpty()) {
            throw new IllegalArgumentException("a service needs a DNS label as its name, and a command: " + name);
        }
        command = List.copyOf(command);
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        unitSettings = List.copyOf(unitSettings);
    }

    public static Service of(String name, String description, List<String> command) {
        return new Service(name, description, command, Map.of(), "", List.of());
    }

    /** Adds the current content of these files to the revision. */
    public Service reading(Path... files) throws IOException {
        String next = revision;
        for (Path file : files) {
            next = Sha256.of(next + Sha256.of(file));
        }
        return new Service(name, description, command, environment, next, unitSettings);
    }

    /** Puts these words before its command. They must name a program that executes the remaining words. */
    public Service wrappedIn(String... words) {
        return new Service(
                name,
                description,
                Stream.concat(Stream.of(words), command.stream()).toList(),
                environment,
                revision,
                unitSettings);
    }

    public Service withEnvironment(String variable, String value) {
        Map<String, String> extended = new TreeMap<>(environment);
        extended.put(variable, value);
        return new Service(name, description, command, extended, revision, unitSettings);
    }

    public Service withUnitSettings(String... lines) {
        return new Service(
                name,
                description,
                command,
                environment,
                revision,
                Stream.concat(unitSettings.stream(), Stream.of(lines)).toList());
    }

    /** When systemd shuts the machine down, the other service keeps running until this one has stopped. */
    public Service stoppingBefore(String other) {
        return withUnitSettings(AFTER + UnitFile.name(other));
    }

    /** Runs a command after the process has exited, if systemd is shutting the machine down. */
    public Service atShutdown(List<String> words, Duration timeout) {
        Stream<String> guard =
                Stream.of("/bin/sh", "-c", "[ \"$(systemctl is-system-running)\" != stopping ] || exec \"$@\"", "sh");
        return withUnitSettings(
                Stream.concat(guard, words.stream())
                        .map(UnitFile::argument)
                        .collect(Collectors.joining(" ", "ExecStopPost=-", "")),
                "TimeoutStopSec=" + timeout.toSeconds());
    }

    /** Gives the process a larger share of a busy machine's CPUs than pods and other processes get. */
    public Service withPriority(Priority priority) {
        return withUnitSettings(NICE + priority.niceness, "CPUWeight=" + priority.cpuWeight, "Slice=statemesh.slice");
    }

    /** Returns the nice value with which the process starts, on a machine with or without systemd. */
    public int niceness() {
        return unitSettings.stream()
                .filter(line -> line.startsWith(NICE))
                .mapToInt(line -> Integer.parseInt(line.substring(NICE.length())))
                .findFirst()
                .orElse(0);
    }

    /**
     * Under systemd, lets the process write only to these existing folders, and leaves it the capabilities to read
     * files and bind low ports.
     */
    public Service confinedTo(Path... writable) {
        return withUnitSettings(
                "CapabilityBoundingSet=CAP_NET_BIND_SERVICE CAP_DAC_READ_SEARCH",
                "NoNewPrivileges=yes",
                "ProtectSystem=strict",
                "ProtectHome=read-only",
                "PrivateTmp=yes",
                "PrivateDevices=yes",
                "ProtectControlGroups=yes",
                "ProtectKernelModules=yes",
                "ProtectKernelTunables=yes",
                "RestrictNamespaces=yes",
                "SystemCallFilter=@system-service",
                "SystemCallErrorNumber=EPERM",
                "LimitCORE=0",
                "ReadWritePaths="
                        + Stream.of(writable)
                                .map(path -> UnitFile.quoted(path.toString()))
                                .collect(Collectors.joining(" ")));
    }
}
