// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

/** A peer, and its {@code address:port}. */
public record Endpoint(String name, String address) {}
