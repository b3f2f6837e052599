// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code console}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {"", "The link signs in as you. It works once, within 10 minutes."})
public final class OpenConsole implements Callable<Integer> {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String BINDINGS = "/apis/" + RBAC + "/v1/clusterrolebindings";
    private static final String NAMESPACE = "/api/v1/namespaces/" + SystemNames.NAMESPACE;
    private static final String ACCOUNT = ConsoleNames.ADMINISTRATOR_ACCOUNT;

    private final Session session;

    @Mixin
    private final Browser browser = new Browser();

    @Mixin
    private final OutputOption output = new OutputOption();

    public OpenConsole(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        JsonNode link;
        try (ApiClient api = session.api()) {
            ConsoleClient console = ConsoleClient.of(api, session.context().publicAuthority());
            String token = new SelfReviews(api).may("*", "*", "", "")
                    ? administratorToken(api)
                    : api.who().token();
            if (token == null || api.who().user().startsWith("token:")) {
                throw LoginErrors.error(
                        LoginErrors.NOT_SIGNED_IN,
                        "Only users and administrators can sign in to the console, and '"
                                + api.who().identity() + "' is neither.",
                        "sign in at " + console.url());
            }
            link = console.call("POST", "/api/login/links", token);
        }
        if (output.format().isDocument()) {
            session.console().result(Documents.text(link, output.format()));
        } else {
            session.console().result(link.path("url").asText());
            session.console()
                    .progress("  The link signs in as " + link.path("user").asText()
                            + ". It works once, within 10 minutes.");
            browser.open(session, link.path("url").asText());
        }
        return 0;
    }

    /**
     * A browser cannot use the administrator's certificate, so it gets a service account with {@code cluster-admin}.
     * The binding is deleted with the zone's namespace.
     */
    private static String administratorToken(ApiClient api) {
        ObjectNode account =
                TokenAccounts.object("v1", "ServiceAccount", ACCOUNT).put("automountServiceAccountToken", false);
        UserObjects.create(api, NAMESPACE + "/serviceaccounts", account);
        ObjectNode binding = TokenAccounts.object(RBAC + "/v1", "ClusterRoleBinding", "statemesh-" + ACCOUNT);
        String namespaceUid = api.get(NAMESPACE).at("/metadata/uid").asText();
        ApiObjects.addOwner(binding, "v1", "Namespace", SystemNames.NAMESPACE, namespaceUid);
        ApiObjects.bind(binding, "ClusterRole", "cluster-admin", SystemNames.NAMESPACE, ACCOUNT);
        UserObjects.create(api, BINDINGS, binding);
        ObjectNode request = TokenAccounts.object("authentication.k8s.io/v1", "TokenRequest", ACCOUNT);
        request.putObject("spec").put("expirationSeconds", Logins.SHORTEST.toSeconds());
        return api.create(NAMESPACE + "/serviceaccounts/" + ACCOUNT + "/token", request)
                .at("/status/token")
                .asText();
    }
}
