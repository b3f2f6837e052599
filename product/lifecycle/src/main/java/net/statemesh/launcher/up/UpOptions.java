// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import net.statemesh.validator.genesis.ElectionRules;

/**
 * What the user asked {@code up} for; an empty number was not given.
 *
 * @param operators who brings the virtual nodes, in turn; empty was not given
 * @param validators of the zone's own chain
 * @param install whether missing packages may be installed
 * @param bare without the example
 * @param elections whether the chain elects the zone's nodes; empty was not given
 * @param edge changes to {@link net.statemesh.api.EdgeSettings}, by its keys
 * @param allowUnisolated whether nodes without network policy enforcement may mix projects; empty keeps the zone's setting
 * @param alertDelay of a zone with a control machine; empty keeps the zone's setting
 */
public record UpOptions(
        String zone,
        OptionalInt nodes,
        List<String> operators,
        OptionalInt httpsPort,
        OptionalInt httpPort,
        OptionalInt validators,
        boolean install,
        boolean bare,
        Optional<Boolean> elections,
        Optional<String> domain,
        Map<String, String> edge,
        Optional<Boolean> allowUnisolated,
        Optional<ElectionRules> electionRules,
        Optional<Duration> alertDelay) {
    public UpOptions {
        operators = List.copyOf(operators);
        edge = Map.copyOf(edge);
    }

    /** Returns the rules of a chain that begins now. All nodes of a local zone share one machine, so they are tolerant by default. */
    ElectionRules rulesOfNewChain() {
        return electionRules.orElse(ElectionRules.TOLERANT);
    }

    /** Options that keep the zone's isolation setting. */
    public UpOptions(
            String zone,
            OptionalInt nodes,
            List<String> operators,
            OptionalInt httpsPort,
            OptionalInt httpPort,
            OptionalInt validators,
            boolean install,
            boolean bare,
            Optional<Boolean> elections,
            Optional<String> domain,
            Map<String, String> edge) {
        this(
                zone,
                nodes,
                operators,
                httpsPort,
                httpPort,
                validators,
                install,
                bare,
                elections,
                domain,
                edge,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Without a word about the public. */
    public UpOptions(
            String zone,
            OptionalInt nodes,
            List<String> operators,
            OptionalInt httpsPort,
            OptionalInt httpPort,
            OptionalInt validators,
            boolean install,
            boolean bare,
            Optional<Boolean> elections) {
        this(
                zone,
                nodes,
                operators,
                httpsPort,
                httpPort,
                validators,
                install,
                bare,
                elections,
                Optional.empty(),
                Map.of());
    }

    /** Without a word about elections. */
    public UpOptions(
            String zone,
            OptionalInt nodes,
            List<String> operators,
            OptionalInt httpsPort,
            OptionalInt httpPort,
            OptionalInt validators,
            boolean install,
            boolean bare) {
        this(zone, nodes, operators, httpsPort, httpPort, validators, install, bare, Optional.empty());
    }
}
