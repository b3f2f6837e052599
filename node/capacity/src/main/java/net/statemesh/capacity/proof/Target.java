// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.net.InetSocketAddress;
import net.statemesh.api.node.NodeStanding.Capacity;

/**
 * A prover to measure.
 *
 * @param token the token of its {@link ProverPod}
 * @param asked what it should prove; a resource with the amount 0 is skipped
 */
public record Target(InetSocketAddress address, String token, Capacity asked) {
    @Override
    public String toString() {
        return address + " " + asked;
    }
}
