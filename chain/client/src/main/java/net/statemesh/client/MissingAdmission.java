// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Admission;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.contracts.RegistryViews;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;

/**
 * Why a node may not build a tower, and what the responsible owners have to run. A chain without a registry admits every node.
 *
 * @param steps each names an account and a command
 */
public record MissingAdmission(String problem, List<String> steps) {
    /** For a node that is about to register. */
    public static Optional<MissingAdmission> of(
            ChainState chain, String zone, String node, Address nodeKey, Address operator) {
        return chain.hasRegistry()
                ? explain(
                        chain.registry().admissionOf(zone, node, nodeKey, operator),
                        chain.registry(),
                        zone,
                        node,
                        nodeKey)
                : Optional.empty();
    }

    /** For a registered tower. */
    public static Optional<MissingAdmission> of(ChainState chain, Tower tower) {
        return chain.hasRegistry()
                ? explain(
                        chain.registry().standingOf(tower),
                        chain.registry(),
                        tower.zone(),
                        tower.node(),
                        tower.nodeKey())
                : Optional.empty();
    }

    public StateMeshException toException() {
        return new StateMeshException(ChainClientErrors.NOT_ADMITTED, problem, List.of(), steps);
    }

    private static Optional<MissingAdmission> explain(
            Admission admission, RegistryViews registry, String zone, String node, Address nodeKey) {
        String admit = "zones admit " + zone + " " + node + " " + nodeKey;
        return switch (admission) {
            case ADMITTED -> Optional.empty();
            case UNKNOWN_ZONE ->
                Optional.of(new MissingAdmission(
                        "The zone " + zone + " is not in the chain's registry.",
                        List.of(
                                step(
                                        "if its region is new, the registrar " + registry.registrar(),
                                        "regions create REGION"),
                                step("the region's owner", "zones create " + zone + " --region REGION --status live"),
                                step("the zone's owner", admit))));
            case PLANNED_ZONE ->
                Optional.of(new MissingAdmission(
                        "The zone " + zone + " is planned, and towers grow only in live zones.",
                        List.of(step("the region's owner", "zones update " + zone + " --status live"))));
            case NOT_ADMITTED, REVOKED -> {
                String owner = "the zone's owner "
                        + registry.find(Kind.ZONE, zone).orElseThrow().owner();
                Stream<String> revoke = registry.nodeKeyOf(zone, node).stream()
                        .map(other ->
                                step("another key has this name, so " + owner, "zones revoke " + zone + " " + other));
                yield Optional.of(new MissingAdmission(
                        "The zone " + zone + (admission == Admission.REVOKED ? " has revoked" : " has not admitted")
                                + " the node " + node + ".",
                        Stream.concat(revoke, Stream.of(step(owner, admit))).toList()));
            }
        };
    }

    private static String step(String actor, String command) {
        return actor + " runs: statemesh chain " + command;
    }
}
