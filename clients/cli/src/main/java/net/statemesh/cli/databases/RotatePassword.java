// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code databases rotate}. */
@Command(
        description =
                "The zone restarts the applications that use the database, and then revokes the old password. Other clients need the new URL.")
final class RotatePassword extends DatabaseChange {
    @Option(
            names = "--keep-old",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description =
                    "Keep the old password valid for at least this long, such as 1h, and wait only for the new one.")
    private Duration keepOld = Duration.ZERO;

    RotatePassword(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        Supplier<Optional<String>> password =
                () -> databases.secretEntry(DatabaseSecret.name(name), DatabaseSecret.PASSWORD);
        Optional<String> old = password.get();
        DatabaseView changed = databases.change(
                name,
                (_, spec) -> spec.put("passwordNonce", UUID.randomUUID().toString())
                        .put("keepOldPasswordSeconds", keepOld.toSeconds()));
        Predicate<DatabaseView> isComplete = keepOld.isZero()
                ? database -> database.hasEchoed("/status/passwordNonce")
                : _ -> !password.get().equals(old);
        return report("rotated  the password of " + name, await(databases, changed, isComplete));
    }
}
