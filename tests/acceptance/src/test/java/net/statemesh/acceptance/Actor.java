// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A person who types commands.
 *
 * @param folder holds the person's {@code kubeconfig} and the zone's {@code ca.crt}
 */
record Actor(Path home, Path folder) {
    Shell shell() {
        return new Shell()
                .with("HOME", home.toString())
                .with("STATEMESH_DATA", folder.toString())
                .with("KUBECONFIG", kubeconfig().toString());
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    Shell.Result statemesh(String... arguments) {
        return run(Shell.statemesh(), arguments);
    }

    Shell.Result kubectl(String... arguments) {
        return run("kubectl", arguments);
    }

    /** Runs a script as root in a machine of {@code up --engine kubernetes}. */
    Shell.Result on(String machine, String script) {
        return statemesh("dev", "node", "exec", machine, "--", "sh", "-c", script);
    }

    /** The output of a {@code statemesh} command that must succeed. */
    String ok(String... arguments) {
        return statemesh(arguments).succeeded();
    }

    private Shell.Result run(String program, String... arguments) {
        return shell().run(
                        Stream.concat(Stream.of(program), Stream.of(arguments)).toList());
    }
}
