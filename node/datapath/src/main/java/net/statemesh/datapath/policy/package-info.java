// SPDX-License-Identifier: Apache-2.0
/** Compiles NetworkPolicies into rules for the eBPF programs, without I/O. */
@NullMarked
package net.statemesh.datapath.policy;

import org.jspecify.annotations.NullMarked;
