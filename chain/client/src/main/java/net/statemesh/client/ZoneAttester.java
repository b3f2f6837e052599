// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Attestation;
import net.statemesh.contracts.Bond;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Tells the chain which nodes of a zone are in service, so that their towers are rewarded. It is not thread-safe. */
public final class ZoneAttester {
    private static final int RENEW_AFTER_SLOTS = Attestation.VALID_SLOTS / 3;
    private static final int CHECK_EVERY_SLOTS = 5;

    /** This many additions and as many removals cost less than 10 million gas. */
    private static final int MAX_CHANGES = 100;

    private static final long MARGIN_GAS = 150_000;

    private final String zone;
    private final SigningKey key;
    private final InstantSource time;
    private Keys attested = new Keys(Set.of(), Set.of());
    private Instant nextCheck = Instant.MIN;

    public ZoneAttester(String zone, SigningKey key, InstantSource time) {
        this.zone = zone;
        this.key = key;
        this.time = time;
    }

    /**
     * The addresses of the keys of the nodes in service.
     *
     * @param unvouched these are attested only while their bonds are locked
     */
    public record Keys(Set<String> vouched, Set<String> unvouched) {}

    /**
     * Sends changes and renewals when they are due, and must be called every few seconds. It attests at most once in a slot, so that
     * a node that keeps changing its state cannot use up the account's funds. Without protocol version 3 or a registered zone, it sends nothing.
     *
     * @param chain is asked only if the keys have changed or a few slots have passed
     */
    public void maintain(Supplier<ChainState> chain, Keys keys) {
        if (keys.equals(attested) && time.instant().isBefore(nextCheck)) {
            return;
        }
        nextCheck = Instant.MIN;
        ChainState state = chain.get();
        Optional<Attestation> present = state.attestationOf(zone);
        if (present.isEmpty()
                || state.registry().find(RegistryEntry.Kind.ZONE, zone).isEmpty()) {
            return;
        }
        long expirySlot = present.get().expirySlot();
        long ageSlots = state.towers().clock().slot() + Attestation.VALID_SLOTS - expirySlot;
        if (ageSlots == 0) {
            return;
        }
        Set<Address> serving = serving(state, keys);
        if (!serving.equals(present.get().serving()) || (ageSlots >= RENEW_AFTER_SLOTS && !serving.isEmpty())) {
            replace(state, serving);
        }
        attested = keys;
        nextCheck = time.instant()
                .plus(Duration.ofSeconds(state.towers().rules().slotSeconds()).multipliedBy(CHECK_EVERY_SLOTS));
    }

    /** Attests at once, and returns the number of nodes in service. */
    public int attest(ChainState state, Keys keys) {
        Set<Address> serving = serving(state.requireBonds(), keys);
        replace(state, serving);
        return serving.size();
    }

    /** Makes this key the zone's attester, and sends it funds for gas. */
    public void appoint(ChainState state, SigningKey owner, BigInteger wei) {
        send(state.node(), owner, wei, RegistryCalls.appointAttester(zone, key.address()));
    }

    private Set<Address> serving(ChainState state, Keys keys) {
        Stream<Address> bonded = keys.unvouched().stream()
                .map(Address::ofHex)
                .filter(node ->
                        state.bonds().bondOf(zone, node).filter(Bond::isLocked).isPresent());
        return Stream.concat(keys.vouched().stream().map(Address::ofHex), bonded)
                .collect(Collectors.toSet());
    }

    private void replace(ChainState state, Set<Address> serving) {
        Set<Address> before = state.registry().attestationOf(zone).serving();
        List<Address> added =
                serving.stream().filter(node -> !before.contains(node)).toList();
        List<Address> removed =
                before.stream().filter(node -> !serving.contains(node)).toList();
        for (int from = 0; from == 0 || from < Math.max(added.size(), removed.size()); from += MAX_CHANGES) {
            send(
                    state.node(),
                    key,
                    BigInteger.ZERO,
                    RegistryCalls.attest(zone, batch(added, from), batch(removed, from)));
        }
    }

    private static List<Address> batch(List<Address> all, int from) {
        return all.stream().skip(from).limit(MAX_CHANGES).toList();
    }

    private void send(ChainClient chain, SigningKey sender, BigInteger wei, Bytes input) {
        Submission submission =
                new Submission(chain::call, sender, Optional.of(ContractsV3.REGISTRY.address()), wei, input);
        String hash = submission.send(submission.estimate(MARGIN_GAS));
        if (!chain.awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainClientErrors.REFUSED,
                    "The transaction " + hash + " for the attestation of the zone " + zone + " failed.",
                    "check who owns the zone: statemesh chain zones list");
        }
    }
}
