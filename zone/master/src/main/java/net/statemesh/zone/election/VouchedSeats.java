// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;

/** Keeps unvouched nodes from displacing the only nodes that projects with default settings can use. Pure. */
final class VouchedSeats {
    private VouchedSeats() {}

    /**
     * While an unvouched node is elected, vouched nodes take work without being elected. Expelled ones do not, unless
     * all are expelled: as in a zone that elects no node, they are then used as before.
     */
    static NodeSet protect(NodeSet read, Set<String> vouched, NodeSet previous) {
        if (read.seats().entrySet().stream()
                .noneMatch(seat -> seat.getValue().state() == Seat.State.ELECTED && !vouched.contains(seat.getKey()))) {
            return read;
        }
        boolean allExpelled =
                vouched.stream().allMatch(node -> read.seatOf(node).state().isExpelled());
        Map<String, Seat> seats = new HashMap<>(read.seats());
        for (String node : vouched) {
            Seat seat = read.seatOf(node);
            if (seat.state() == Seat.State.NOT_ELECTED
                    || (allExpelled && previous.seatOf(node).state().takesWork())) {
                seats.put(
                        node,
                        new Seat(
                                Seat.State.NO_ELECTIONS,
                                seat.height(),
                                "the zone uses this vouched node although it is "
                                        + seat.state().words() + ": " + seat.why()));
            }
        }
        return new NodeSet(read.epoch(), read.time(), seats);
    }
}
