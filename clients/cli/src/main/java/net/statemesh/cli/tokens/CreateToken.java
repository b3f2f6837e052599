// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.tokens;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.projects.ProjectLookup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tokens create}: standard output has the token and nothing else. */
@Command(mixinStandardHelpOptions = true)
public final class CreateToken implements Callable<Integer> {
    /** Kubernetes gives none for less. */
    private static final Duration SHORTEST = Duration.ofMinutes(10);

    private static final Duration LONGEST = Duration.ofDays(5 * 365);

    private final Session session;

    @Parameters(paramLabel = "NAME", description = "What the token is called, for example after who uses it.")
    private String name = "";

    @Option(
            names = {"-a", "--app"},
            required = true,
            paramLabel = "NAME",
            description = "The one application that it may deploy; it need not exist yet.")
    private String application = "";

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "How long it works: 12h, 365d (default: 90d).")
    private Duration valid = Duration.ofDays(90);

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The zone's API as its user reaches it (default: as you do).")
    private @Nullable URI server;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    public CreateToken(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        require(Hostnames.isDnsLabel(name), "NAME is '" + name + "': accepted is a DNS label (a-z, 0-9 and -).");
        require(
                Hostnames.isDnsLabel(application),
                "--app is '" + application + "': accepted is the name of an application.");
        require(
                valid.compareTo(SHORTEST) >= 0 && valid.compareTo(LONGEST) <= 0,
                "--valid is " + valid.toSeconds() + " s: accepted is " + SHORTEST.toMinutes() + "m to "
                        + LONGEST.toDays() + "d.");
        require(
                server == null || ("https".equals(server.getScheme()) && server.getHost() != null),
                "--server is '" + server + "': accepted is https://HOST[:PORT].");
        try (ApiClient api = session.api()) {
            Tokens tokens = new Tokens(api, project.name(session));
            ProjectLookup.require(api, tokens.project());
            if (tokens.all().stream().anyMatch(known -> known.name().equals(name))) {
                throw new StateMeshException(
                        ClientErrors.CONFLICT,
                        "Project '" + tokens.project() + "' has a token '" + name + "', which cannot be shown again.",
                        List.of(),
                        List.of("another name", "statemesh tokens revoke " + name));
            }
            Tokens.Issued issued = tokens.create(name, application, valid);
            session.console()
                    .done(name + "  deploys " + application + " in project " + tokens.project() + " until "
                            + issued.expires() + "; it is shown once, and goes into " + DeployToken.VARIABLE);
            session.console().result(token(api.who(), tokens.project(), issued).text());
        }
        return 0;
    }

    private DeployToken token(Kubeconfig own, String inProject, Tokens.Issued issued) {
        return new DeployToken(
                name,
                inProject,
                Objects.requireNonNullElse(server, own.server()),
                own.authorityPem(),
                own.route().tlsName(),
                session.context().publicAuthority().orElse(null),
                issued.expires(),
                issued.bearer());
    }

    private static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new StateMeshException(
                    CliErrors.USAGE, sentence, List.of(), List.of("statemesh tokens create ci --app shop --valid 90d"));
        }
    }
}
