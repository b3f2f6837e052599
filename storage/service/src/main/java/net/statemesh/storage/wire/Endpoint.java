// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

/** A peer's name and {@code address:port}. */
public record Endpoint(String name, String address) {}
