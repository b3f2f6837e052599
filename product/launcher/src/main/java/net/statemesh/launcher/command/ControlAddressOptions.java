// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that identify a new control machine. */
final class ControlAddressOptions {
    @Option(
            names = "--address",
            paramLabel = "IP",
            required = true,
            description =
                    "IPv4 address at which nodes, users and other control machines reach this machine. It cannot be changed later.")
    String address = "";

    @Option(
            names = "--behind-nat",
            description = "Accept an address that a one-to-one NAT maps to this machine, as most clouds do.")
    boolean behindNat;

    @Option(
            names = "--machine",
            paramLabel = "NAME",
            description = "Name of this control machine (default: its host name).")
    private @Nullable String name;

    Optional<String> name() {
        return Optional.ofNullable(name);
    }
}
