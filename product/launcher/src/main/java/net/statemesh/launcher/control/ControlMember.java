// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

/**
 * A control machine as the other machines of its zone know it.
 *
 * @param number counts from 1, and determines the mesh address
 * @param address the IPv4 address at which nodes, users and other control machines reach it
 */
public record ControlMember(String name, int number, String address, String meshAddress) {}
