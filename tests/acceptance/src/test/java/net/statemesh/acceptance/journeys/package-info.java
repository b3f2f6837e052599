// SPDX-License-Identifier: Apache-2.0
/**
 * One end-to-end journey for each capability in the README's status table. {@code ./build journeys} runs them, and CI calls that command.
 *
 * <p>Start with {@code Capability}, which lists the journeys, and {@code JourneyRun}, which has the stages of a run.
 */
@NullMarked
package net.statemesh.acceptance.journeys;

import org.jspecify.annotations.NullMarked;
