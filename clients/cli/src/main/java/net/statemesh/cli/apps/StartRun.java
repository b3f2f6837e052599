// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Task;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.run.RunSpec;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Credentials;
import net.statemesh.cli.application.RunView;
import net.statemesh.cli.application.Runs;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.SpecChange;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code run} starts a one-off command, streams its output and exits with its exit code. */
@Command(
        mixinStandardHelpOptions = true,
        customSynopsis = {
            "statemesh run [OPTIONS] IMAGE [-- COMMAND...]",
            "       statemesh run [OPTIONS] --app NAME [-- COMMAND...]"
        })
public final class StartRun implements Callable<Integer> {
    private final Session session;

    @Parameters(
            paramLabel = "WORD",
            description = "The image, unless --app is given, followed by the command and its arguments.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-a", "--app"},
            paramLabel = "NAME",
            description = "Use the image, variables, volumes, files, secrets and network policy of this application.")
    private @Nullable String application;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Environment variable. One that looks like a credential is stored in a Secret. Repeatable.")
    private Map<String, String> env = new LinkedHashMap<>();

    @Option(names = "--cpu", paramLabel = "CORES", description = "CPU request and limit, such as 500m or 2.")
    private @Nullable String cpu;

    @Option(names = "--memory", paramLabel = "BYTES", description = "Memory request and limit, such as 128Mi or 2Gi.")
    private @Nullable String memory;

    @Option(
            names = "--pull-secret",
            paramLabel = "NAME",
            description = "Secret with the credentials of a registry. Repeatable.")
    private List<String> pullSecrets = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Maximum run time, such as 30s, 5m or 12h (default: 1h).")
    private Duration timeout = Duration.ofSeconds(Task.DEFAULT_TIMEOUT_SECONDS);

    @Option(names = "--no-wait", description = "Print the run's name and return.")
    private boolean noWait;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    public StartRun(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (application == null && words.isEmpty()) {
            throw usage("IMAGE is missing.");
        }
        if (timeout.toSeconds() < 1 || timeout.toSeconds() > Task.MAX_TIMEOUT_SECONDS) {
            throw usage("--timeout is " + timeout.toSeconds() + " s: the accepted value is 1s to "
                    + Duration.ofSeconds(Task.MAX_TIMEOUT_SECONDS).toDays() + "d.");
        }
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            ApplicationView of = application == null ? null : applications.find(application);
            Runs runs = new Runs(api, applications.project());
            RunView run = runs.start(Credentials.among(env), secret -> manifest(of, secret));
            if (noWait) {
                session.console().result(run.name());
                return 0;
            }
            session.console().progress(run.name() + "  continues if you disconnect; statemesh runs cancel stops it");
            return runs.follow(run, new ConsoleListener(session.console()), session.console()::result);
        }
    }

    private ObjectNode manifest(@Nullable ApplicationView of, List<EnvVariable> secret) {
        Stream<EnvVariable> plain = env.entrySet().stream()
                .filter(each -> secret.stream().map(EnvVariable::name).noneMatch(each.getKey()::equals))
                .map(each -> EnvVariable.of(each.getKey(), SpecChange.asTyped(each.getValue())));
        RunSpec spec = new RunSpec(
                of == null ? null : of.name(),
                null,
                of == null ? words.getFirst() : null,
                words.stream().skip(of == null ? 1 : 0).map(SpecChange::asTyped).toList(),
                Stream.concat(plain, secret.stream()).toList(),
                cpu == null && memory == null
                        ? null
                        : ComputeResources.exactly(amount("--cpu", cpu), amount("--memory", memory)),
                pullSecrets,
                (int) timeout.toSeconds(),
                false,
                null,
                null);
        return Runs.manifest(of).set("spec", Json.tree(spec));
    }

    private static @Nullable Quantity amount(String flag, @Nullable String text) {
        if (text != null && !text.matches(Quantities.PATTERN)) {
            throw usage(flag + " is '" + text
                    + "': the accepted value is an amount like 500m or 2 for cores, 128Mi or 2Gi for memory.");
        }
        return text == null ? null : new Quantity(text);
    }

    private static StateMeshException usage(String sentence) {
        return new StateMeshException(
                CliErrors.USAGE,
                sentence,
                List.of(),
                List.of("statemesh run IMAGE -- COMMAND", "statemesh run --app NAME -- COMMAND"));
    }
}
