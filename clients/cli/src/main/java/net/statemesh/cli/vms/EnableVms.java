// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.io.IOException;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vms enable}. */
@Command(mixinStandardHelpOptions = true)
final class EnableVms implements Callable<Integer> {
    private final Session session;

    @Option(
            names = "--emulation",
            negatable = true,
            description =
                    "Whether machines use software emulation by default when no node has KVM. A local zone starts with it on.")
    private @Nullable Boolean emulation;

    @Option(names = "--no-install", description = "Fail instead of installing missing packages.")
    private boolean noInstall;

    EnableVms(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ApiClient api = session.api()) {
            new ZoneSetup(session, api).enable(emulation, !noInstall);
        }
        return 0;
    }
}
