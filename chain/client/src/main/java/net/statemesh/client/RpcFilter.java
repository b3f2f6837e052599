// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.util.List;
import java.util.stream.Stream;

/** The methods that a proxy forwards to a chain node. They keep no state in the node, and run no tracer. */
public record RpcFilter(List<String> methods) {
    /** The CLI needs these methods to call contracts and send transactions. */
    public static final RpcFilter TRANSACTIONS = new RpcFilter(List.of(
            "eth_call",
            "eth_chainId",
            "eth_estimateGas",
            "eth_gasPrice",
            "eth_getBalance",
            "eth_getBlockByNumber",
            "eth_getCode",
            "eth_getTransactionCount",
            "eth_getTransactionReceipt",
            "eth_maxPriorityFeePerGas",
            "eth_sendRawTransaction"));

    public static final RpcFilter WALLETS = TRANSACTIONS.with(
            "eth_blockNumber",
            "eth_feeHistory",
            "eth_getBlockByHash",
            "eth_getLogs",
            "eth_getStorageAt",
            "eth_getTransactionByHash",
            "eth_syncing",
            "net_version",
            "statemesh_status");

    public boolean allows(String method) {
        return methods.contains(method);
    }

    private RpcFilter with(String... more) {
        return new RpcFilter(
                Stream.concat(methods.stream(), Stream.of(more)).sorted().toList());
    }
}
