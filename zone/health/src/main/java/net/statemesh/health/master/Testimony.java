// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import net.statemesh.health.protocol.Reached;

/** A witness's report about a suspect. */
public record Testimony(int witness, Reached reached) {}
