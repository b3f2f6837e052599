// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import picocli.CommandLine.Command;

/** {@code logout}. It deletes the stored credentials; only {@code users revoke} invalidates them. */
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
        boolean removed = folder.isPresent() && new LoginFolder(folder.get()).remove();
        session.console().done(removed ? "logged out" : "not logged in");
        return 0;
    }
}
