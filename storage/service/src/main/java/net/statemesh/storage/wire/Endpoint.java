// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

/** A peer's name and {@code address:port}, which is empty while unknown. */
public record Endpoint(String name, String address) {}
