// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import net.statemesh.api.LocalNames;
import org.jspecify.annotations.Nullable;

/** Lets a build fetch from a Git server in its own local zone. Git would take a name below localhost for the pod itself. */
public final class LocalGitServer {
    private LocalGitServer() {}

    /** Returns the git settings for this address, which are none for other servers. It writes the CA into {@code work}. */
    public static List<List<String>> settings(GitAddress address, @Nullable String routerAuthorityPem, Path work)
            throws IOException {
        String[] hostAndPort = address.server().replaceFirst(".*//", "").split(":", 2);
        // The builder's image lacks the API module, so only constants of LocalNames are available here.
        if (!hostAndPort[0].toLowerCase(Locale.ROOT).endsWith(".localhost")) {
            return List.of();
        }
        String port = hostAndPort.length == 2 ? hostAndPort[1] : "443";
        List<List<String>> settings = new ArrayList<>();
        settings.add(List.of("http.curloptResolve", String.join(":", hostAndPort[0], port, LocalNames.ROUTER_ADDRESS)));
        if (routerAuthorityPem != null) {
            Path file = Files.writeString(work.resolve("router-ca.crt"), routerAuthorityPem);
            settings.add(List.of("http." + address.server() + ".sslCAInfo", file.toString()));
        }
        return List.copyOf(settings);
    }
}
