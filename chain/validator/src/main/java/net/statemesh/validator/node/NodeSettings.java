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
 * What a node is told.
 *
 * @param folder for its keys and its store
 * @param signingKey null for a node that is no validator
 * @param gossip where it listens for other nodes
 * @param advertised the host by which other nodes reach it; null for one that they do not reach
 * @param statesKept how many blocks back the state can be read
 * @param epochsKept how many epochs back other nodes can follow the events
 * @param snapshotEpochs after how many epochs a copy of the store is made; 0 for never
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
