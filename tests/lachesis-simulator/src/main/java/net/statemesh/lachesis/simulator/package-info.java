// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of Lachesis consensus among validators in a faulty network. Start with {@code World}, which
 * runs a {@code Scenario} from one seed and returns a {@code Verdict}.
 */
@NullMarked
package net.statemesh.lachesis.simulator;

import org.jspecify.annotations.NullMarked;
