// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.DeployToken;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code zones use}. It works while the zones are unreachable. */
@Command(mixinStandardHelpOptions = true)
final class UseZone implements Callable<Integer> {
    private final Session session;

    @Parameters(
            paramLabel = "[USER@]ZONE",
            description = "Name of the zone. The name of the current project stays the same.")
    private String name = "";

    UseZone(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        KnownZones.Known zone = new KnownZones(session).require(name);
        Path home = session.environment().home();
        String project = session.context().project().value();
        if (zone.login()) {
            ZoneContext.useLogin(home, zone.folder(), project);
        } else {
            ZoneContext.useZone(home, zone.folder());
            ZoneContext.useProject(home, project);
        }
        session.console().done("current  zone " + zone.name() + " as " + zone.user() + ", project " + project);
        Stream.of(DeployToken.VARIABLE, ZoneContext.DATA_VARIABLE)
                .filter(variable -> !session.environment()
                        .variables()
                        .getOrDefault(variable, "")
                        .isBlank())
                .forEach(variable -> session.console()
                        .progress("  warning: " + variable + " is set and takes precedence over this choice"));
        return 0;
    }
}
