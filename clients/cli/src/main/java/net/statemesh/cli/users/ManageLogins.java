// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.Logins;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users logins}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "A login is a browser's session, or the result of statemesh login URL. Users see their own in the console."
        })
public final class ManageLogins implements Callable<Integer> {
    private final Session session;

    @Parameters(
            paramLabel = "USER",
            arity = "0..1",
            description = "Only this user's logins; 'admin' for those of statemesh console.")
    private String user = "";

    @Option(names = "--revoke", paramLabel = "ID", description = "Revoke this login, or 'all' of USER's logins.")
    private @Nullable String revoked;

    @Mixin
    private final OutputOption output = new OutputOption();

    public ManageLogins(Session session) {
        this.session = session;
    }

    private record Row(Logins store, String user, Logins.Login login) {}

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            List<Row> rows = Stream.of(Logins.ofUsers(api), new Logins(api, SystemNames.NAMESPACE))
                    .flatMap(store -> store.all().stream()
                            .map(login -> new Row(
                                    store,
                                    UserNames.display(
                                            "system:serviceaccount:" + store.namespace() + ":" + login.user()),
                                    login)))
                    .filter(row -> row.login.terms().expires().isAfter(Instant.now()))
                    .filter(row -> user.isEmpty() || row.user.equals(UserNames.canonical(user)))
                    .toList();
            if (revoked == null) {
                print(rows);
            } else {
                revoke(rows, revoked);
            }
        }
        return 0;
    }

    private void revoke(List<Row> rows, String id) {
        if (id.equals("all") && user.isEmpty()) {
            throw LoginErrors.error(
                    CliErrors.USAGE, "--revoke all needs a USER.", "statemesh users logins USER --revoke all");
        }
        List<Row> chosen = rows.stream()
                .filter(row -> id.equals("all") || row.login.id().equals(id))
                .toList();
        if (chosen.isEmpty()) {
            throw LoginErrors.error(
                    ClientErrors.NOT_FOUND, "No login matches, so nothing was revoked.", "statemesh users logins");
        }
        for (Row row : chosen) {
            row.store.revoke(row.login.id());
            session.console().done("revoked  " + row.login.id() + " of " + row.user);
        }
    }

    private void print(List<Row> rows) {
        new Listing<Row>(
                        List.of(
                                Column.of("ID", row -> row.login.id()),
                                Column.of("USER", Row::user),
                                Column.of("KIND", row -> row.login.terms().kind()),
                                Column.wide("METHOD", row -> row.login.terms().method()),
                                Column.of(
                                        "EXPIRES",
                                        row -> row.login.terms().expires().toString())),
                        row -> row.login.id(),
                        row -> row.login.document().put("user", row.user))
                .print(rows, output.format(), session.console(), "No user is signed in.");
    }
}
