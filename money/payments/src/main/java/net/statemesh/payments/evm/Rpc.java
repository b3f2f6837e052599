// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.JsonNode;

/** A thread-safe JSON-RPC transport. */
@FunctionalInterface
public interface Rpc {
    /** Returns the whole response, which has either a result or an error. Throws if the node does not respond. */
    JsonNode exchange(String method, Object... params);
}
