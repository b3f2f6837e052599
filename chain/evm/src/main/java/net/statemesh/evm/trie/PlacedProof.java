// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.type.Bytes;
import org.jspecify.annotations.Nullable;

/** Builds proofs from a stored trie. */
final class PlacedProof {
    private PlacedProof() {}

    static List<Bytes> of(NodeSource source, byte[] path) {
        List<Bytes> proof = new ArrayList<>();
        int depth = 0;
        Bytes stored = source.node(Bytes.EMPTY);
        PlacedNode next = stored == null || stored.isEmpty() ? null : PlacedNode.decode(add(proof, stored));
        while (next != null) {
            PlacedNode.Open node = switch (next) {
                case PlacedNode.Open open -> open;
                case PlacedNode.Reference reference when reference.isEmbedded() -> PlacedNode.decode(reference.rlp());
                case PlacedNode.Reference reference -> {
                    Bytes place = Bytes.wrap(Arrays.copyOf(path, depth));
                    Bytes encoding = source.node(place);
                    if (encoding == null) {
                        throw new MissingNodeException(place);
                    }
                    yield PlacedNode.decode(add(proof, encoding));
                }
            };
            next = child(node, path, depth);
            depth += node instanceof PlacedNode.Extension extension ? extension.path().length : 1;
        }
        return proof;
    }

    private static byte[] add(List<Bytes> proof, Bytes encoding) {
        proof.add(encoding);
        return encoding.shared();
    }

    private static @Nullable PlacedNode child(PlacedNode.Open node, byte[] path, int depth) {
        return switch (node) {
            case PlacedNode.Leaf leaf -> null;
            case PlacedNode.Extension extension -> {
                byte[] own = extension.path();
                boolean goesOn = depth + own.length <= path.length
                        && Arrays.equals(own, 0, own.length, path, depth, depth + own.length);
                yield goesOn ? extension.child() : null;
            }
            case PlacedNode.Branch branch -> branch.children()[path[depth]];
        };
    }
}
