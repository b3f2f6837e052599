// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.gossip.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * The resolved settings of a node.
 *
 * @param folder holds its keys and its store
 * @param signingKey null if the node does not validate
 * @param gossip the listen address for other nodes
 * @param advertised the host at which other nodes reach it; null if it only dials
 * @param statesKept how many recent blocks have a readable state
 * @param epochsKept how many recent epochs other nodes can sync
 * @param snapshotEpochs the epochs between snapshots of the store; 0 for none
 * @param blocksKept how many recent blocks are kept, with their transactions and receipts
 * @param recordBeside the path beside which a validator keeps its slashing-protection record
 * @param nextKey the key that takes over once it is elected; null unless the validator changes its signer
 */
public record NodeSettings(
        Path folder,
        Network network,
        @Nullable SigningKey signingKey,
        InetSocketAddress gossip,
        @Nullable String advertised,
        List<PeerAddress> peers,
        Pace pace,
        long statesKept,
        int epochsKept,
        int snapshotEpochs,
        long blocksKept,
        Path recordBeside,
        @Nullable NextKey nextKey) {
    /** A second key, which has a slashing-protection record of its own. */
    public record NextKey(SigningKey key, Path recordBeside) {}

    public NodeSettings {
        peers = List.copyOf(peers);
    }

    /** A node that keeps all blocks, and has its slashing-protection record in its folder. */
    public NodeSettings(
            Path folder,
            Network network,
            @Nullable SigningKey signingKey,
            InetSocketAddress gossip,
            @Nullable String advertised,
            List<PeerAddress> peers,
            Pace pace,
            long statesKept,
            int epochsKept,
            int snapshotEpochs) {
        this(
                folder,
                network,
                signingKey,
                gossip,
                advertised,
                peers,
                pace,
                statesKept,
                epochsKept,
                snapshotEpochs,
                Long.MAX_VALUE,
                folder.resolve("validator.key"),
                null);
    }
}
