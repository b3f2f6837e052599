// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import org.jspecify.annotations.Nullable;

/** A JSON-RPC error response, with the codes and messages that Ethereum libraries recognize. */
public final class RpcException extends Exception {
    static final int PARSE = -32700;
    static final int INVALID_REQUEST = -32600;
    static final int NO_SUCH_METHOD = -32601;
    static final int INVALID_ARGUMENT = -32602;
    static final int INTERNAL = -32603;
    static final int REFUSED = -32000;
    static final int TOO_MUCH = -32005;
    static final int REVERTED = 3;
    /** EIP-4444. */
    static final int PRUNED = 4444;

    private final int code;
    private final @Nullable String data;

    RpcException(int code, String message) {
        this(code, message, null);
    }

    RpcException(int code, String message, @Nullable String data) {
        super(message);
        this.code = code;
        this.data = data;
    }

    static RpcException argument(int index, String problem) {
        return new RpcException(INVALID_ARGUMENT, "invalid argument " + index + ": " + problem);
    }

    int code() {
        return code;
    }

    @Nullable
    String data() {
        return data;
    }
}
