// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code apps metrics}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Values are sums over all replicas. Errors are responses with a 5xx status.")
public final class MetricsCommand implements Callable<Integer> {
    /** The history shares the listener of the registry's token service. */
    private static final int PORT = 10_280;

    private static final Duration RETENTION = Duration.ofDays(15);

    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            converter = WaitOptions.Converter.class,
            description = "How far to look back, from 1m to 15d (default: 1h).")
    private Duration since = Duration.ofHours(1);

    public MetricsCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (since.toMinutes() < 1 || since.compareTo(RETENTION) > 0) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--since is " + since.toSeconds() + " seconds, but must be from 1m to 15d.",
                    "use a duration such as 6h or 7d");
        }
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            JsonNode history = read(
                    api,
                    "/history/" + applications.project() + "/"
                            + applications.find(name.value()).name() + "/" + since.toSeconds());
            if (output.format().isDocument()) {
                session.console().result(Documents.text(history, output.format()));
            } else {
                MetricsChart.lines(history).forEach(session.console()::result);
                session.console()
                        .progress("Each bar covers " + history.path("stepSeconds") + " seconds, starting at "
                                + Instant.ofEpochSecond(history.path("from").asLong()) + ".");
            }
        }
        return 0;
    }

    /** The history is on the API server's machine, but a local zone does not serve it on loopback. */
    private static JsonNode read(ApiClient api, String path) {
        Kubeconfig who = api.who();
        String host = who.server().getHost().equals("127.0.0.1")
                ? Zone.settings(api).registry().replaceFirst("[:/].*", "")
                : who.server().getHost();
        try (ApiClient history = new ApiClient(new Kubeconfig(
                URI.create("https://" + host + ":" + PORT),
                who.user(),
                who.authorityPem(),
                who.certificatePem(),
                who.keyPem(),
                who.token()))) {
            return history.get(path);
        } catch (StateMeshException e) {
            if (e.code().kind() == ErrorKind.NOT_AUTHORISED) {
                throw e;
            }
            throw new StateMeshException(
                    e.code(),
                    "The metrics history at " + host + ":" + PORT + " is not available.",
                    e.evidence(),
                    List.of(
                            "statemesh apps usage NAME shows the current usage",
                            "as the zone administrator: statemesh logs prometheus"),
                    e);
        }
    }
}
