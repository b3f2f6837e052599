// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;

/**
 * Watches a zone's pots for one wallet. It keeps copies of the leaves, verifies each new root, and claims earnings. It remembers every pot that
 * the zone has named, so it goes on when the zone does not respond. One thread calls it.
 */
public final class SettlementWatch {
    private static final int MAX_POTS = 8;
    private static final String POT_FILE = "pot.json";

    /**
     * What the watcher does for a wallet.
     *
     * @param key pays the gas of claims that the zone does not relay, and the gas and the bond of disputes
     * @param usage empty if the wallet pays for nothing, or if its usage cannot be read
     */
    public record Duties(Address wallet, Optional<SigningKey> key, boolean disputes, Optional<UsageAudit> usage) {}

    private record Watches(RootWatch roots, EarningsWatch earnings) {}

    private final Path folder;
    private final Chain chain;
    private final WatchedZone zone;
    private final Duties duties;
    private final Map<Pot, Watches> pots = new LinkedHashMap<>();

    /** The folder holds the records of one zone, with a subfolder for each pot. */
    public SettlementWatch(Path folder, Chain chain, WatchedZone zone, Duties duties) {
        this.folder = folder;
        this.chain = chain;
        this.zone = zone;
        this.duties = duties;
        storedPots().forEach(this::add);
    }

    /** Runs all checks once, and returns what is wrong now. {@code actions} receives a sentence for each transaction. */
    public List<Alert> check(Consumer<String> actions) {
        Set<Alert> alerts = new LinkedHashSet<>();
        attempt(alerts, () -> zone.pots().forEach(this::admit));
        for (Watches each : pots.values()) {
            attempt(alerts, () -> each.roots().check(alerts::add, actions));
            attempt(alerts, () -> each.earnings().check(alerts::add, actions));
        }
        return List.copyOf(alerts);
    }

    /** Returns whether the watcher knows a pot, which it never does in a zone without billing. */
    public boolean hasPots() {
        return !pots.isEmpty();
    }

    /** Returns the wallet's lifetime earnings in the final roots of the last check. */
    public long creditedMicros() {
        return pots.values().stream()
                .mapToLong(each -> each.earnings().creditedMicros())
                .sum();
    }

    /** Watches a pot from now on, whether or not the zone names it. */
    public void admit(Pot pot) {
        if (pots.containsKey(pot)) {
            return;
        }
        if (pots.size() >= MAX_POTS) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The zone has named more than " + MAX_POTS + " pots. Remove old ones from " + folder + ".");
        }
        chain.require(pot.chainId());
        Json.write(homeOf(pot).resolve(POT_FILE), pot);
        add(pot);
    }

    private void add(Pot pot) {
        PaymentsContract payments = new PaymentsContract(chain, pot);
        LeavesArchive archive = new LeavesArchive(homeOf(pot).resolve("leaves"), payments, zone);
        Path unpaid = homeOf(pot).resolve(duties.wallet() + ".json");
        pots.put(
                pot,
                new Watches(
                        new RootWatch(payments, archive, duties),
                        new EarningsWatch(unpaid, payments, archive, zone, duties)));
    }

    private Path homeOf(Pot pot) {
        return folder.resolve(Abi.hash(pot.toJson()).toString());
    }

    private List<Pot> storedPots() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> homes = Files.list(folder)) {
            return homes.map(home -> home.resolve(POT_FILE))
                    .filter(Files::exists)
                    .sorted()
                    .map(file -> Json.read(file, Pot.class))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A zone's malformed answer must not keep the other checks from running. */
    private static void attempt(Set<Alert> alerts, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            alerts.add(new Alert(
                    Alert.Reason.UNREACHABLE,
                    "A check could not be completed. "
                            + (e instanceof StateMeshException known ? known.sentence() : e.toString())));
        }
    }
}
