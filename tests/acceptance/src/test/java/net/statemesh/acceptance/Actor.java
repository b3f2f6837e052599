// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A person who types commands.
 *
 * @param folder holds the person's {@code kubeconfig} and the zone's {@code ca.crt}
 * @param program the {@code statemesh} executable that the person uses
 */
public record Actor(Path home, Path folder, String program) {
    Actor(Path home, Path folder) {
        this(home, folder, Shell.statemesh());
    }

    public Shell shell() {
        return new Shell()
                .with("HOME", home.toString())
                .with("STATEMESH_DATA", folder.toString())
                .with("KUBECONFIG", kubeconfig().toString());
    }

    public Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    public Shell.Result statemesh(String... arguments) {
        return run(program, arguments);
    }

    public Shell.Result kubectl(String... arguments) {
        return run("kubectl", arguments);
    }

    /** Requests a URL with curl, which trusts the zone's public CA. */
    public Shell.Result curl(String url, String... options) {
        Stream<String> usual =
                Stream.of("-sS", "--max-time", "10", "--cacert", authority().toString());
        return run(
                "curl",
                Stream.of(usual, Stream.of(options), Stream.of(url))
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }

    /** Returns the certificate of the zone's public CA. */
    public Path authority() {
        return folder.resolve("ca.crt");
    }

    /** Runs a script as root in a machine of {@code up --engine kubernetes}. */
    public Shell.Result on(String machine, String script) {
        return statemesh("dev", "node", "exec", machine, "--", "sh", "-c", script);
    }

    /** The output of a {@code statemesh} command that must succeed. */
    public String ok(String... arguments) {
        return statemesh(arguments).succeeded();
    }

    public Shell.Result run(String command, String... arguments) {
        return shell().run(
                        Stream.concat(Stream.of(command), Stream.of(arguments)).toList());
    }
}
