// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.Kubeconfig;
import picocli.CommandLine.Command;

/**
 * {@code logout} deletes the stored credentials. It first revokes a login from the console, and only warns if that
 * fails. Credentials from {@code users add} stay valid.
 */
@Command(mixinStandardHelpOptions = true)
public final class Logout implements Callable<Integer> {
    private final Session session;

    public Logout(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        Path chosen = session.options().data();
        Optional<Path> folder =
                chosen == null ? ZoneContext.forgetLogin(session.environment().home()) : Optional.of(chosen);
        folder.ifPresent(this::revoke);
        boolean removed = folder.isPresent() && new LoginFolder(folder.get()).remove();
        session.console().done(removed ? "logged out" : "not logged in");
        if (!session.environment()
                .variables()
                .getOrDefault(DeployToken.VARIABLE, "")
                .isBlank()) {
            session.console()
                    .progress("  warning: " + DeployToken.VARIABLE
                            + " is still set, so commands keep using that deploy token. Unset it to stop.");
        }
        return 0;
    }

    private void revoke(Path folder) {
        try {
            Optional<String> url = new LoginFolder(folder).console();
            if (url.isPresent()) {
                new ConsoleClient(
                                URI.create(url.get()),
                                session.in(folder).context().publicAuthority())
                        .call(
                                "DELETE",
                                "/api/session",
                                Kubeconfig.read(new LoginFolder(folder).kubeconfig())
                                        .token());
            }
        } catch (StateMeshException | IOException e) {
            session.console().progress("  ! The login was not revoked, so revoke it in the console. " + e.getMessage());
        }
    }
}
