// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How containerd reaches the zone's registry, and authenticates to its token service with the node's certificate. Pure: {@link #render()} gives the
 * {@code hosts.toml} that belongs into {@link #directory(Path)}. Its one host is
 * the default {@code server} itself: were it named below {@code [host]}, containerd would try that server a second time after each failed
 * request, without the settings of the section, and report its refusal of unknown clients instead of the first answer. The section
 * stays, empty, because containerd 1.6 takes no file without it.
 *
 * @param registry host and port as in image references
 * @param ca signs the registry's certificate
 * @param certificate by which the node shows who it is, with its {@code key}
 */
public record RegistryHosts(String registry, Path ca, Path certificate, Path key) {

    /** Folder of this registry below {@code certs.d}. */
    public Path directory(Path registryConfigDirectory) {
        return registryConfigDirectory.resolve(registry);
    }

    /** The whole {@code hosts.toml}. */
    public String render() {
        return render(List.of(registry));
    }

    /** Renders the file for a registry that has replicas at these hosts and ports, which containerd tries in order. */
    public String render(List<String> replicas) {
        String access = """
                capabilities = ["pull", "resolve"]
                ca = %s
                client = [[%s, %s]]
                """.formatted(Toml.text(ca), Toml.text(certificate), Toml.text(key));
        return "server = " + Toml.text("https://" + replicas.getLast()) + "\n" + access + "\n[host]\n"
                + replicas.subList(0, replicas.size() - 1).stream()
                        .map(replica -> "\n[host." + Toml.text("https://" + replica) + "]\n" + access)
                        .collect(Collectors.joining());
    }
}
