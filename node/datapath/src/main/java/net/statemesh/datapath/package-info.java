// SPDX-License-Identifier: Apache-2.0
/**
 * The eBPF datapath of a node: network policy enforcement, Service load balancing and traffic counters, as tc programs
 * on each pod's veth. The C sources are in {@code src/main/bpf}.
 *
 * <p>Start at {@code policy.PolicyCompiler}, a pure function from NetworkPolicies to rules, and
 * {@code kernel.Datapath}, which loads the programs and writes those rules into eBPF maps. {@code link} creates the
 * veth pairs and assigns pod addresses.
 */
@NullMarked
package net.statemesh.datapath;

import org.jspecify.annotations.NullMarked;
