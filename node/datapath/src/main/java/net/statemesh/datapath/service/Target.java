// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.service;

/** A replica's IPv4 address and port. */
public record Target(String address, int port) {}
