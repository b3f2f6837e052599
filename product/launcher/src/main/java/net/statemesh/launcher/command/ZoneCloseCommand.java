// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.cli.Session;
import net.statemesh.launcher.control.ZoneOpening;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code statemesh zone close}. */
@Command(
        description =
                "Stops new applications. Nodes that have joined stay on the same terms, and invitations keep working.",
        mixinStandardHelpOptions = true)
public final class ZoneCloseCommand implements Callable<Integer> {
    private final Session session;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
    private @Nullable Path kubeconfig;

    public ZoneCloseCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig).administer(client -> {
            ZoneOpening opening = new ZoneOpening(client);
            opening.terms().map(OpenTerms::closed).ifPresent(opening::store);
        });
        session.console().done("the zone accepts only invited machines");
        return 0;
    }
}
