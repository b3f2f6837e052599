// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.cli.regions.KnownZones;
import net.statemesh.cli.yaml.Encodings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code login}. The credentials come from the console or from standard input, so that they appear in no argument list or shell history. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "With URL, you sign in to the zone's console in a browser and approve the login there.",
            "Without it, reads the credentials from standard input, or prompts for them on a terminal.",
            "With --data DIR, stores them in DIR and leaves the current context unchanged.",
            "",
            "Examples:",
            "  statemesh login https://console.eu-1.example.net",
            "  statemesh login < alice.credentials"
        })
public final class Login implements Callable<Integer> {
    private static final int MAX_INPUT_BYTES = 256 << 10;

    private final Session session;

    /** Takes any number of words, because a usage error would print misplaced credentials. */
    @Parameters(paramLabel = "URL", hideParamSyntax = true, description = "Address of the zone's console.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "CA certificate of a console that is not publicly trusted.")
    private @Nullable Path authority;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "How long to wait for the approval (default: 10m).")
    private Duration timeout = Duration.ofMinutes(10);

    @Mixin
    private final Browser browser = new Browser();

    @Mixin
    private final OutputOption output = new OutputOption();

    public Login(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<URI> url = arguments.size() == 1 ? BrowserLogin.consoleUrl(arguments.getFirst()) : Optional.empty();
        if (!arguments.isEmpty() && url.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "statemesh login takes no arguments other than the https URL of a console, because other processes can read them.",
                    "statemesh login < FILE",
                    "statemesh login https://console.ZONE.DOMAIN");
        }
        UserCredentials user = url.isEmpty()
                ? UserCredentials.read(input())
                : new BrowserLogin(session, new ConsoleClient(url.get(), authorityOf(url.get())))
                        .await(browser, timeout);
        List<String> projects;
        try (ApiClient api = new ApiClient(user.identity())) {
            projects = ProjectLookup.visible(api).stream()
                    .sorted(Members.ownFirst(user.name()))
                    .map(each -> each.at("/metadata/name").asText())
                    .toList();
        }
        String project = projects.isEmpty() ? SystemNames.DEFAULT_PROJECT : projects.getFirst();
        Path home = session.environment().home();
        Path chosen = session.options().data();
        LoginFolder folder = chosen == null
                ? LoginFolder.below(home, user)
                : new LoginFolder(chosen.toAbsolutePath().normalize());
        folder.store(user, project, url);
        session.console().done("logged in to zone " + user.zone() + " as " + user.name() + ", until " + user.expires());
        if (chosen == null) {
            ZoneContext.useLogin(home, folder.path(), project);
            explainContext(user, projects);
        }
        session.console().progress("  For kubectl and Helm: export KUBECONFIG=" + folder.kubeconfig());
        if (output.format().isDocument()) {
            ObjectNode document = JsonNodeFactory.instance
                    .objectNode()
                    .put("name", user.name())
                    .put("zone", user.zone())
                    .put("expires", user.expires())
                    .put("kubeconfig", folder.kubeconfig().toString());
            projects.forEach(document.putArray("projects")::add);
            session.console().result(Documents.text(document, output.format()));
        }
        return 0;
    }

    /** The CA of a zone on this machine is trusted only for names on this machine, because Java ignores its name constraint. */
    private Optional<String> authorityOf(URI url) throws IOException {
        if (authority != null) {
            return Optional.of(ChangeSettings.authority(authority));
        }
        StringBuilder known = new StringBuilder();
        for (KnownZones.Known zone : new KnownZones(session).all()) {
            Path file = zone.folder().resolve("ca.crt");
            if (!zone.login()
                    && url.getHost().endsWith(".localhost")
                    && url.getHost().startsWith("console." + zone.name() + ".")
                    && Files.isReadable(file)) {
                known.append(Files.readString(file));
            }
        }
        return Optional.of(known.toString()).filter(pem -> !pem.isEmpty());
    }

    private void explainContext(UserCredentials user, List<String> projects) {
        Console console = session.console();
        if (projects.isEmpty()) {
            console.progress(
                    "  You have no project yet. If the zone has self-service projects, run: statemesh projects create NAME --use");
            console.progress(
                    "  Otherwise, ask the zone administrator to run: statemesh projects create PROJECT --owner "
                            + user.name());
        } else {
            console.done("current  project " + projects.getFirst());
        }
        for (String variable : List.of(DeployToken.VARIABLE, ZoneContext.DATA_VARIABLE)) {
            if (!session.environment().variables().getOrDefault(variable, "").isBlank()) {
                console.progress("  warning: " + variable + " is set and takes precedence over this login");
            }
        }
    }

    private String input() throws IOException {
        Environment environment = session.environment();
        if (!environment.inIsTerminal()) {
            return Encodings.text(environment.in().readNBytes(MAX_INPUT_BYTES));
        }
        environment.err().print("Paste your credentials (they are not shown): ");
        environment.err().flush();
        String line = HiddenLine.read(environment.in(), MAX_INPUT_BYTES);
        environment.err().println();
        return line;
    }
}
