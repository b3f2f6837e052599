// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.payments.contract.Pot;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.DatabaseUrl;
import org.jspecify.annotations.Nullable;

/**
 * The billing options of {@code up} and {@code zone create}. An empty one keeps the zone's setting.
 *
 * @param database the URL of the administrator's database
 */
public record BillingChoice(
        Optional<Boolean> enabled,
        Optional<Boolean> sponsorsProjects,
        Optional<String> database,
        Optional<SharedChain> sharedChain,
        Optional<Duration> period) {
    public static final BillingChoice UNCHANGED =
            new BillingChoice(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** A period outlasts the ten seconds for which a development pot accepts disputes, and by which a router can lag behind a node. */
    private static final Duration MIN_PERIOD = Duration.ofSeconds(15);

    /** Prices, their rounding and the limits of wallets are hourly, so no period may span two hours. */
    public BillingChoice {
        period.filter(given ->
                        given.compareTo(MIN_PERIOD) < 0 || Duration.ofHours(1).toSeconds() % given.toSeconds() != 0)
                .ifPresent(given -> {
                    throw BillingErrors.invalid(
                            "--billing-period",
                            given.toSeconds() + "s",
                            "a length from 15s to 1h that divides an hour, such as 15s, 1m or 20m");
                });
    }

    /** The escrow on a chain that the zone does not own, and the key that posts its roots. */
    public record SharedChain(Pot pot, SigningKey settler) {}

    /** Which chain a zone uses. */
    public enum ZoneChain {
        NONE,
        OWN,
        SHARED
    }

    /** Returns the settings that the zone is to have, or empty if it stays unbilled. Changes nothing. */
    public Optional<BillingRecord> plan(ZoneFolder folder, boolean isNewZone, ZoneChain chain) {
        Optional<BillingRecord> present = BillingRecord.in(folder);
        if (!enabled.orElse(
                present.isPresent() || (isNewZone && (chain == ZoneChain.OWN || sharedChain.isPresent())))) {
            refuseIf(
                    present.isPresent(),
                    "--no-billing is not accepted, because this zone is billed and may hold deposits.",
                    "leave out --no-billing, or create another zone");
            refuseIf(
                    sponsorsProjects.isPresent()
                            || database.isPresent()
                            || sharedChain.isPresent()
                            || period.isPresent(),
                    "billing options were given for a zone without billing.",
                    "add --billing");
            return Optional.empty();
        }
        refuseIf(
                chain == ZoneChain.NONE,
                "billing needs a chain, and this zone would have none.",
                "give the zone a chain");
        String pot = sharedChain
                .map(shared -> shared.pot().toJson())
                .or(() -> present.map(BillingRecord::pot))
                .orElse("");
        refuseIf(
                chain == ZoneChain.SHARED && pot.isEmpty(),
                "billing on a chain that this machine does not run needs --billing-pot and --settler-key.",
                "statemesh settlement open --help");
        database.ifPresent(url -> Database.requireUsable(DatabaseUrl.parse("--billing-database", url)));
        String url = database.or(() -> present.map(BillingRecord::database)).orElse("");
        refuseIf(
                present.filter(before -> before.database().isEmpty() && !url.isEmpty())
                                .isPresent()
                        && Files.exists(LedgerDatabase.home(folder)),
                "--billing-database would abandon the ledger in " + LedgerDatabase.home(folder) + ".",
                "stop billing, run 'statemesh zone backup FILE', and move that folder away; the new database then starts from the backup");
        return Optional.of(new BillingRecord(
                BillingRecord.FORMAT,
                url,
                pot,
                sponsorsProjects
                        .or(() -> present.map(BillingRecord::sponsorsProjects))
                        .orElse(pot.isEmpty()),
                periodSeconds(present)));
    }

    /** Holds and sealed evidence depend on the period, so it is chosen only when billing starts. */
    private @Nullable Integer periodSeconds(Optional<BillingRecord> present) {
        Integer wanted = period.map(given -> Math.toIntExact(given.toSeconds())).orElse(null);
        if (present.isEmpty()) {
            return wanted;
        }
        Integer stored = present.get().periodSeconds();
        refuseIf(
                wanted != null && !wanted.equals(stored),
                "--billing-period '" + wanted + "s' is not accepted, because this zone's ledger began with "
                        + (stored == null ? "the default period" : "a period of " + stored + "s") + ".",
                "leave out --billing-period, or create another zone");
        return stored;
    }

    /** Installs PostgreSQL if the planned settings need it, and stores them. */
    public void apply(ZoneFolder folder, BillingRecord planned, boolean mayInstall, Consumer<String> progress)
            throws IOException {
        if (planned.database().isEmpty()) {
            Host.requirePackages(List.of(LedgerDatabase.PACKAGE), mayInstall, progress);
        }
        planned.save(folder);
        if (sharedChain.isPresent()) {
            Files.deleteIfExists(BillingRecord.settlerKey(folder));
            KeyFile.create(BillingRecord.settlerKey(folder), sharedChain.get().settler(), Optional.empty());
        }
    }

    /** Returns the switches that pass this choice on to {@code zone create}. */
    public List<String> switches() {
        return Stream.of(
                        enabled.map(on -> on ? "--billing" : "--no-billing"),
                        sponsorsProjects.map(on -> on ? "--sponsor-projects" : "--no-sponsor-projects"),
                        period.map(given -> "--billing-period=" + given.toSeconds() + "s"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static void refuseIf(boolean refused, String sentence, String next) {
        if (refused) {
            throw new StateMeshException(
                    BillingErrors.INVALID, sentence, List.of("nothing was changed"), List.of(next));
        }
    }

    @Override
    public String toString() {
        return "BillingChoice" + switches();
    }
}
