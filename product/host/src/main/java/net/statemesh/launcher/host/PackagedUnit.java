// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.util.List;
import net.statemesh.launcher.process.Command;

/** A systemd unit that the package ships. */
public record PackagedUnit(String name) {
    public boolean isInstalled() {
        return Command.attempt(List.of("systemctl", "cat", name)).succeeded();
    }

    /** Returns the command that starts it now and after every boot. */
    public List<String> startCommand() {
        return List.of("systemctl", "enable", "--now", name);
    }

    public void stop() {
        Command.run(List.of("systemctl", "stop", name));
    }

    public List<String> log(int lines) {
        return Command.attempt(List.of("journalctl", "--unit=" + name, "--output=cat", "--lines=" + lines))
                .output()
                .lines()
                .toList();
    }
}
