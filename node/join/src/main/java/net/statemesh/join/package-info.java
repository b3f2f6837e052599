// SPDX-License-Identifier: Apache-2.0
/**
 * Enrollment and revocation of operators' machines in a zone that {@code zone create} built.
 *
 * <p>Start at {@code server.Enrollment}, which exchanges an invitation for a grant and certificates. {@code grant}
 * stores what the zone has granted, {@code protocol} has the messages, and {@code client} runs on the operator's
 * machine.
 */
@NullMarked
package net.statemesh.join;

import org.jspecify.annotations.NullMarked;
