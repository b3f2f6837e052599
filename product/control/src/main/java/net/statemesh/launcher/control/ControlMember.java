// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import net.statemesh.api.node.ZoneAddresses;

/**
 * A control machine as the other machines of its zone know it.
 *
 * @param number counts from 1, and determines the mesh address
 * @param address the IPv4 address at which nodes, users and other control machines reach it
 */
public record ControlMember(String name, int number, String address, String meshAddress) {
    /** etcd recommends at most five members, and a sixth lets one be replaced. */
    public static final int MAX_MACHINES = 6;

    public static ControlMember numbered(String name, int number, String address, ZoneAddresses addresses) {
        return new ControlMember(
                name, number, address, addresses.controlAddress(number - 1).toString());
    }

    public String apiUrl() {
        return "https://" + address + ":" + ControlMachine.API_PORT;
    }

    /** Returns the RPC URL that the zone's own chain has if it runs on this machine. */
    public String chainUrl() {
        return "http://" + meshAddress + ":" + ControlMachine.CHAIN_PORT;
    }
}
