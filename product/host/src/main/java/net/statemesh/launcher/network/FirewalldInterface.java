// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.util.List;
import net.statemesh.launcher.process.Command;

/** The zone's bridge among the trusted interfaces of firewalld, where that runs: until it is reloaded, then `up` does it again. */
final class FirewalldInterface {
    private FirewalldInterface() {}

    static void add(String bridge) {
        change("--change-interface=" + bridge);
    }

    static void remove(String bridge) {
        change("--remove-interface=" + bridge);
    }

    /** Without firewalld, or with one that does not run, this does nothing. */
    private static void change(String option) {
        Command.attempt(List.of("firewall-cmd", "--quiet", "--zone=trusted", option));
    }
}
