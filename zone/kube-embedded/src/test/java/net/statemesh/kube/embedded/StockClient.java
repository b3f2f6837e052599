// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.SystemProgram;

/** kubectl or Helm, as the administrator of a test's server. */
record StockClient(String program, TestZone zone) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** What a command that succeeds prints; its words are separated by spaces. */
    String ok(String line, String... more) {
        SystemProgram.Result ended = run(line, more);
        assertThat(ended.exitCode()).as("%s: %s", line, ended.output()).isZero();
        return ended.output();
    }

    String refused(String line, String... more) {
        SystemProgram.Result ended = run(line, more);
        assertThat(ended.exitCode()).as("%s: %s", line, ended.output()).isNotZero();
        return ended.output();
    }

    private SystemProgram.Result run(String line, String... more) {
        List<String> words = new ArrayList<>(List.of(program));
        words.addAll(List.of(line.split(" ", -1)));
        words.addAll(List.of(more));
        ProcessBuilder command =
                new ProcessBuilder(words).directory(zone.folder().toFile()).redirectErrorStream(true);
        command.environment().keySet().removeIf(name -> name.startsWith("XDG_"));
        command.environment().put("KUBECONFIG", zone.kubeconfig(TestZone.ADMIN).toString());
        command.environment().put("HOME", zone.folder().toString());
        try {
            SystemProgram.Result ended =
                    SystemProgram.of(command).limit(PATIENCE).run();
            assertThat(ended.late()).as("%s", ended).isFalse();
            return ended;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
