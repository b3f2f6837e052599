// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.apps.AttachedCommand;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code databases connect}. The client runs in the server's pod, and its arguments contain no password. */
@Command(
        description = "The client runs in the zone, so you need neither a local client nor public access.",
        footer = {
            "",
            "Examples:",
            "  statemesh databases connect shop",
            "  statemesh databases connect shop -c 'select * from orders' -- --csv",
            "  statemesh databases connect shop < dump.sql"
        })
final class Connect extends DatabaseVerb {
    private static final List<String> PSQL =
            List.of("psql", "--set=ON_ERROR_STOP=1", "--set=HISTFILE=/dev/null", "--pset=pager=off");

    private static final int EXIT_KILLED = 137;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Arguments for the client, after --.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-c", "--command"},
            paramLabel = "TEXT",
            description = "Run this SQL or Redis command instead of reading standard input.")
    private @Nullable String command;

    @Option(names = "--url", description = "Print the URL for the project's pods, including the password.")
    private boolean url;

    @Option(names = "--public-url", description = "Print the URL for clients outside the zone, including the password.")
    private boolean publicUrl;

    Connect(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        if (Stream.of(url, publicUrl, command != null || !arguments.isEmpty())
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new StateMeshException(CliErrors.USAGE, "--url, --public-url and a command are mutually exclusive.");
        }
        DatabaseView database = databases.find(name);
        if (url || publicUrl) {
            String address = address(databases, database);
            if (!output.print(console, name, () -> Json.object().put("url", address))) {
                console.result(address);
            }
            return 0;
        }
        try {
            int exitCode = runClient(databases, database);
            explanation(database, exitCode).ifPresent(console::progress);
            return exitCode;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Explains a failure whose cause the client cannot know. The status does not prevent the attempt, because it can be
     * out of date while the master is down.
     */
    static Optional<String> explanation(DatabaseView database, int exitCode) {
        String advice = " Run `statemesh databases info " + database.name() + "`.";
        if (exitCode == EXIT_KILLED) {
            return Optional.of("The session has ended, because the server was stopped or ran out of memory." + advice);
        }
        return exitCode == 0 || database.isReady()
                ? Optional.empty()
                : Optional.of(("The database is not ready. " + database.message()).strip() + advice);
    }

    private String address(ProjectDatabases databases, DatabaseView database) {
        if (publicUrl && !database.spec().publicAccess()) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "The database '" + name + "' does not accept clients from outside the zone.",
                    "statemesh databases update " + name + " --public");
        }
        return databases
                .secretEntry(
                        DatabaseSecret.name(name),
                        publicUrl
                                ? DatabaseSecret.PUBLIC_URL
                                : database.spec().engine().urlVariable())
                .orElseThrow(() -> unavailable(database));
    }

    private int runClient(ProjectDatabases databases, DatabaseView database) throws IOException {
        Environment environment = session.environment();
        Logs.Source server = new Logs(databases.api(), databases.project())
                .sources(DatabaseNames.server(name)).stream()
                        .filter(Logs.Source::running)
                        .findFirst()
                        .orElseThrow(() -> unavailable(database));
        boolean isInteractive = command == null && environment.inIsTerminal() && environment.outIsTerminal();
        RedisClient.Runner runner = (streams, client) -> {
            AttachedCommand attached = new AttachedCommand(streams, databases.api(), databases.project(), server);
            if (command != null) {
                // The text can contain secrets, and the API server logs the arguments of a command.
                return attached.withInput(
                        client, new ByteArrayInputStream((command + "\n").getBytes(StandardCharsets.UTF_8)));
            }
            if (database.spec().engine() == DatabaseEngine.POSTGRES && !streams.inIsTerminal()) {
                return attached.withInput(client, DumpHeader.portable(streams.in()));
            }
            return isInteractive ? attached.inTerminal(client) : attached.withStandardInput(client);
        };
        return switch (database.spec().engine()) {
            case POSTGRES ->
                runner.run(
                        environment,
                        Stream.concat(PSQL.stream(), arguments.stream()).toList());
            case REDIS ->
                isInteractive
                        ? runner.run(environment, RedisClient.command(arguments))
                        : RedisClient.runScript(environment, arguments, runner);
        };
    }

    private StateMeshException unavailable(DatabaseView database) {
        return new StateMeshException(
                DatabaseErrors.FAILED,
                "The database '" + name + "' does not accept connections now.",
                database.details(),
                List.of("statemesh databases info " + name));
    }
}
