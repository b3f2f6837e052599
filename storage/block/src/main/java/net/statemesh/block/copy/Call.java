// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

/**
 * A request with its fencing data.
 *
 * @param epoch the primary's epoch; 0 for other callers, which may only probe and read snapshots
 * @param session increases with each connection, so that late requests from an old one are rejected
 */
public record Call(long id, long epoch, long session, Request request) {
    public static Call ofReader(Request request) {
        return new Call(0, 0, 0, request);
    }
}
