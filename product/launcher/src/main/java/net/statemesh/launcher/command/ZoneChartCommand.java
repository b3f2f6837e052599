// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.chart.HelmChart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code statemesh zone chart}: for those who install with Helm. */
@Command(
        description = {"The chart has the same objects as 'zone install'. Its values.yaml documents the settings."},
        mixinStandardHelpOptions = true)
public final class ZoneChartCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "DIR", description = "Output folder. It is created if necessary.")
    private Path folder = Path.of("");

    public ZoneChartCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try {
            HelmChart.write(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        session.console().done("wrote  " + folder);
        session.console()
                .progress(
                        "  helm install prod " + folder + " --set name=prod --set domain=example.net --set image=REF");
        return 0;
    }
}
