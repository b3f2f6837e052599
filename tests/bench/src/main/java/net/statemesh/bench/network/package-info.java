// SPDX-License-Identifier: Apache-2.0
/** Compares pod-to-pod traffic with a plain veth pair and with kube-proxy's iptables rules. */
@NullMarked
package net.statemesh.bench.network;

import org.jspecify.annotations.NullMarked;
