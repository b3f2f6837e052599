// SPDX-License-Identifier: Apache-2.0
/**
 * Compiles NetworkPolicies into rules for the eBPF programs, without I/O.
 *
 * <p>Rules refer to groups of pods with equal labels, so a new pod changes one map entry, and an address block cannot
 * open projects to each other. Groups and rules are identified by a digest of their content, so a restarted agent finds
 * the maps already correct.
 */
@NullMarked
package net.statemesh.datapath.policy;

import org.jspecify.annotations.NullMarked;
