// SPDX-License-Identifier: Apache-2.0
/**
 * The pod network as a host service beside an upstream kubelet. Start at {@code NetworkService}, which wires the CNI
 * plugin ({@code network}), the datapath ({@code wall}), DNS ({@code dns}) and the protection of the operator's machine
 * ({@code host}).
 */
@NullMarked
package net.statemesh.node.service;

import org.jspecify.annotations.NullMarked;
