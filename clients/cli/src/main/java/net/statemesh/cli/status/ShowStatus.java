// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.status;

import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.health.ZoneObserver;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code status} of the portable CLI. The launcher replaces it with one that also checks its machine. */
@Command(mixinStandardHelpOptions = true)
public final class ShowStatus implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final OutputOption output = new OutputOption();

    public ShowStatus(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            return new HealthPage(session.console()).print(new ZoneObserver(api).report(), output);
        }
    }
}
