// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.project.NameReuse;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.access.Users;
import net.statemesh.cli.apps.Zone;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users add}. Standard output has the credentials and nothing else. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Example:",
            "  statemesh users add alice > alice.credentials",
            "  statemesh projects create shop --owner alice"
        })
public final class AddUser implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "User name: a-z, 0-9 and -, at most 63 characters.")
    private String name = "";

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Lifetime of the credentials, such as 12h or 90d (default: 365d).")
    private Duration valid = Duration.ofDays(365);

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "URL at which the user reaches the API server (default: the URL that you use).")
    private @Nullable URI server;

    @Option(names = "--renew", description = "Print new credentials if the user exists. The earlier ones stay valid.")
    private boolean renews;

    @Option(
            names = "--reuse-name",
            description =
                    "Give the user the projects and roles that the name already has, such as those of a revoked user.")
    private boolean reusesName;

    @Mixin
    private final OutputOption output = new OutputOption();

    public AddUser(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        problem().ifPresent(sentence -> {
            throw new StateMeshException(CliErrors.USAGE, sentence, "statemesh users add alice --valid 90d");
        });
        try (ApiClient api = session.api()) {
            Users users = new Users(api);
            boolean exists = users.find(name).isPresent();
            if (exists && !renews) {
                throw new StateMeshException(
                        ClientErrors.CONFLICT,
                        "User '" + name + "' already exists, and credentials cannot be shown again.",
                        "to replace them: statemesh users revoke " + name
                                + ", then add the user again with --reuse-name",
                        "to issue further ones: --renew");
            }
            String zone = Zone.settings(api).name();
            String publicAuthority = session.context().publicAuthority().orElse(null);
            if (!exists) {
                takeName(new NameReuse(api::list, api::mergePatch));
            }
            TokenAccounts.Issued issued = exists ? users.renew(name, valid) : users.add(name, valid);
            Kubeconfig own = api.who();
            print(
                    exists,
                    new UserCredentials(
                            name,
                            zone,
                            Objects.requireNonNullElse(server, own.server()),
                            own.authorityPem(),
                            own.route().tlsName(),
                            publicAuthority,
                            issued.expires(),
                            issued.bearer()));
            if (exists) {
                return 0;
            }
            List<String> owned = users.find(name).map(Users.User::projects).orElse(List.of());
            session.console()
                    .progress(
                            owned.isEmpty()
                                    ? "  Give the user a project: statemesh projects create PROJECT --owner " + name
                                    : "  The user owns these projects: " + String.join(", ", owned));
        }
        return 0;
    }

    private void takeName(NameReuse reuse) {
        if (!reusesName) {
            reuse.problem(name).ifPresent(sentence -> {
                throw new StateMeshException(
                        ClientErrors.CONFLICT,
                        sentence,
                        "for another person, choose another name",
                        "for the same person: statemesh users add " + name + " --reuse-name");
            });
        }
        reuse.assign(name, reusesName);
    }

    private Optional<String> problem() {
        if (!Hostnames.isDnsLabel(name)) {
            return Optional.of(
                    "NAME is '" + name + "', but must be a DNS label (a-z, 0-9 and -; at most 63 characters).");
        }
        if (Users.isReserved(name)) {
            return Optional.of("NAME is '" + name + "', which is reserved.");
        }
        return TokenAccounts.problem(valid, server);
    }

    private void print(boolean isRenewed, UserCredentials credentials) {
        Console console = session.console();
        console.done(
                (isRenewed ? "renewed  user " : "added    user ") + name + ", valid until " + credentials.expires());
        console.progress("  The credentials are shown only once. The user passes them to: statemesh login");
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("expires", credentials.expires())
                .put("credentials", credentials.text());
        console.result(output.format().isDocument() ? Documents.text(document, output.format()) : credentials.text());
    }
}
