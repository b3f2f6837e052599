// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

/**
 * A request on its way.
 *
 * @param epoch of the head; 0 for who is none, and may only probe and read snapshots
 * @param session rises with each connection of that head, so that what an old one still carries is refused
 */
public record Call(long id, long epoch, long session, Request request) {
    public static Call ofReader(Request request) {
        return new Call(0, 0, 0, request);
    }
}
