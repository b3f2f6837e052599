// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.launcher.host.RouterHandover;
import net.statemesh.machine.FileTree;

/** The files of the router that serves during a {@link RouterHandover}. With a copy of the state, it needs no API server. */
final class StandbyRouter implements AutoCloseable {
    private static final List<String> STATE = List.of("routes.json", "routes.json.journal", "issued", "certificates");

    private final RouterConfig main;
    private final Path folder;

    StandbyRouter(RouterConfig main) throws IOException {
        this.main = main;
        folder = main.stateDirectory().resolve("standby");
        FileTree.remove(folder);
        Files.createDirectory(folder);
        for (String name : STATE) {
            copy(main.stateDirectory().resolve(name), folder);
        }
    }

    /** It omits HTTP/3, because a shared UDP port would divert the packets of existing connections. */
    RouterConfig config() {
        return new RouterConfig(
                main.kubeconfig(),
                main.httpsListen(),
                main.httpListen(),
                main.plainListen(),
                "127.0.0.1:" + RouterHandover.STANDBY_STATUS_PORT,
                main.publicCaCertificate(),
                main.publicCaKey(),
                folder,
                main.stateDirectory().resolve("access-standby.log"),
                main.loops(),
                main.limits(),
                List.of(),
                main.dnsListen(),
                main.console());
    }

    private static void copy(Path source, Path into) throws IOException {
        try {
            Path target = Files.copy(source, into.resolve(source.getFileName()));
            if (Files.isDirectory(source)) {
                for (Path entry : FileTree.entries(source)) {
                    copy(entry, target);
                }
            }
        } catch (NoSuchFileException _) {
            // The running router has not written it, or has just removed it.
        }
    }

    @Override
    public void close() throws IOException {
        FileTree.remove(folder);
    }
}
