// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.evm.type.Bytes;

/** Turns a JSON-RPC error into one for users. The errors of the system contracts are decoded, and come with a remedy. */
final class Refusals {
    private static final Map<String, String> REMEDIES = Map.ofEntries(
            Map.entry(
                    "NoProofOfPossession",
                    "make the proof for this owner and chain: statemesh chain keys prove SIGNER_FILE --owner ADDRESS"),
            Map.entry("SignerTaken", "use a new signer key, or add stake to that validator with --validator ID"),
            Map.entry("UnknownValidator", "statemesh chain validators"),
            Map.entry(
                    "SelfStakeTooLow",
                    "the owner must stake at least the minimum, which is given in wei, or unstake all"),
            Map.entry(
                    "TooMuchDelegated", "the validator's owner must have more at stake for this much delegated stake"),
            Map.entry("MoreThanStaked", "unstake less, or all; the amounts are given in wei"),
            Map.entry("ValidatorEnded", "the validator was slashed, so choose another one"),
            Map.entry("ValidatorLeft", "the validator has left or was deactivated, so choose another one"),
            Map.entry("NotDeactivated", "a validator that is only suspended returns when its node signs again"),
            Map.entry("NothingToClaim", "wait until the stake has earned for a whole epoch"),
            Map.entry("OnlyOwner", "pass the key of the validator's owner with --key FILE"),
            Map.entry(
                    "NotAuthorized",
                    "pass the key of the required account with --key FILE; if you are accepting a transfer, its owner must offer it first"),
            Map.entry("UnknownRegion", "statemesh chain regions list"),
            Map.entry("UnknownZone", "statemesh chain zones list"),
            Map.entry("AlreadyExists", "choose another name, or use the update command"),
            Map.entry("AlreadyAdmitted", "revoke that admission first: statemesh chain zones revoke ZONE NODE"),
            Map.entry("RegionIsFixed", "a zone cannot move, so create a new zone in the other region"),
            Map.entry("RangeOverlaps", "choose a range that is not in use; the index counts your ranges from 0"),
            Map.entry("BadName", "use only a-z, 0-9, hyphens and dots"),
            Map.entry("BadEndpoint", "use printable ASCII characters without spaces"),
            Map.entry("BondOfAnotherPayer", "use the key of the account that locked the bond"),
            Map.entry("BondHeld", "leave the zone first, or give notice and wait until the notice period has ended"),
            Map.entry("NoTower", "statemesh towers -o wide"));

    private Refusals() {}

    static StateMeshException of(JsonNode error, String request) {
        Optional<String> reason = reason(error.path("data").asText());
        return new StateMeshException(
                ChainClientErrors.REFUSED,
                "The chain refuses: " + error.path("message").asText()
                        + reason.map(text -> ": " + text).orElse("") + ".",
                List.of(request),
                reason.map(text -> REMEDIES.get(text.replaceFirst(":.*", ""))).stream()
                        .toList());
    }

    /** Any contract can return these bytes, so they may be malformed or contain control characters. */
    private static Optional<String> reason(String data) {
        if (!data.matches("0x[0-9a-f]{8,}")) {
            return Optional.empty();
        }
        try {
            Bytes output = Bytes.ofHex(data);
            return ContractsV3.contracts(true).stream()
                    .flatMap(contract -> contract.explain(output).stream())
                    .findFirst()
                    .map(text -> text.replaceAll("\\P{Print}", "?"));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
