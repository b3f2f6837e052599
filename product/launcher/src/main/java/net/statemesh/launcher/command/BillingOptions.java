// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.payments.contract.Pot;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: the billing options of {@code up} and {@code zone create}. */
final class BillingOptions {
    private static final int MAX_FILE_BYTES = 8192;

    @Option(
            names = "--billing",
            negatable = true,
            description =
                    "Meter and bill workloads. It cannot be turned off again (default: the zone's current setting; on for a new zone with its own chain or a network).")
    private @Nullable Boolean enabled;

    @Option(
            names = "--sponsor-projects",
            negatable = true,
            description =
                    "Pay for projects without a wallet from the zone's wallet, instead of pausing them (default: the zone's current setting; on for a zone with its own chain).")
    private @Nullable Boolean sponsorsProjects;

    @Option(
            names = "--billing-database",
            paramLabel = "FILE",
            description =
                    "File with the URL of your own PostgreSQL database for the ledger (default: the zone runs a server).")
    private @Nullable Path database;

    @Option(
            names = "--billing-period",
            paramLabel = "TIME",
            converter = WholeSeconds.class,
            description =
                    "Length of a billing period, from 15s to 1h. It must divide an hour, and cannot be changed once the zone is billed (default: 1m for a local zone, otherwise 1h).")
    private @Nullable Duration period;

    /** The options for a chain that the zone does not own. */
    static final class SharedChain {
        @Option(
                names = "--billing-pot",
                paramLabel = "FILE",
                description = "For billing with --chain: the JSON output of 'statemesh settlement open'.")
        private @Nullable Path pot;

        @Option(
                names = "--settler-key",
                paramLabel = "FILE",
                description =
                        "With --billing-pot: the key of the pot's settler, which is also the zone's wallet. The zone keeps a copy.")
        private @Nullable Path settlerKey;

        Optional<BillingChoice.SharedChain> given() {
            if (pot == null && settlerKey == null) {
                return Optional.empty();
            }
            if (pot == null || settlerKey == null) {
                throw new StateMeshException(
                        BillingErrors.INVALID, "--billing-pot and --settler-key need each other.", "pass both");
            }
            return Optional.of(
                    new BillingChoice.SharedChain(Pot.parse(read("--billing-pot", pot)), KeyFile.read(settlerKey)));
        }
    }

    BillingChoice given(Optional<BillingChoice.SharedChain> sharedChain) {
        return new BillingChoice(
                Optional.ofNullable(enabled),
                Optional.ofNullable(sponsorsProjects),
                Optional.ofNullable(database).map(file -> read("--billing-database", file)),
                sharedChain,
                Optional.ofNullable(period));
    }

    private static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), UTF_8);
        } catch (IOException _) {
            // Somebody may pass the URL itself, with its password.
            throw BillingErrors.invalid(
                    option, file.toString().replaceFirst(":.*@", ":…@"), "the path of a readable file");
        }
    }
}
