// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import java.util.Arrays;
import net.statemesh.evm.rlp.RlpWriter;
import org.jspecify.annotations.Nullable;

/** A node of a stored trie: either its parent's reference to it, or the decoded node. */
@SuppressWarnings("ArrayRecordComponent") // short-lived and never compared
sealed interface PlacedNode {
    /** An embedded node, or 0xa0 and a hash. */
    record Reference(byte[] rlp) implements PlacedNode {
        boolean isEmbedded() {
            return (rlp[0] & 0xff) >= LIST;
        }
    }

    /** A decoded node. */
    sealed interface Open extends PlacedNode {}

    record Leaf(byte[] path, byte[] value) implements Open {}

    record Extension(byte[] path, PlacedNode child) implements Open {}

    /** Mutated during an update. All keys have the same length, so branches have no values. */
    record Branch(@Nullable PlacedNode[] children) implements Open {
        Branch() {
            this(new PlacedNode[Node.BRANCHES]);
        }
    }

    int LIST = 0xc0;

    static Open decode(byte[] rlp) {
        int at = RlpSpan.contentStart(rlp, 0);
        int second = RlpSpan.end(rlp, at);
        if (RlpSpan.end(rlp, second) == rlp.length) {
            byte[] path = RlpSpan.text(rlp, at);
            byte[] nibbles = Nibbles.decode(path);
            return Nibbles.isLeaf(path)
                    ? new Leaf(nibbles, RlpSpan.text(rlp, second))
                    : new Extension(nibbles, new Reference(Arrays.copyOfRange(rlp, second, rlp.length)));
        }
        @Nullable PlacedNode[] children = new PlacedNode[Node.BRANCHES];
        for (int i = 0; i < Node.BRANCHES; i++) {
            int end = RlpSpan.end(rlp, at);
            if (end - at > 1) {
                children[i] = new Reference(Arrays.copyOfRange(rlp, at, end));
            }
            at = end;
        }
        return new Branch(children);
    }

    /** Returns the node's RLP. Its children must already be references. */
    static byte[] encode(Open node) {
        return switch (node) {
            case Leaf leaf ->
                new RlpWriter()
                        .text(Nibbles.encode(leaf.path, true))
                        .text(leaf.value)
                        .toList();
            case Extension extension ->
                new RlpWriter()
                        .text(Nibbles.encode(extension.path, false))
                        .encoded(reference(extension.child))
                        .toList();
            case Branch branch -> {
                RlpWriter out = new RlpWriter(Node.BRANCHES * (1 + 32) + 1);
                for (PlacedNode child : branch.children) {
                    if (child == null) {
                        out.text(NO_VALUE);
                    } else {
                        out.encoded(reference(child));
                    }
                }
                yield out.text(NO_VALUE).toList();
            }
        };
    }

    byte[] NO_VALUE = {};

    private static byte[] reference(PlacedNode child) {
        if (child instanceof Reference(byte[] rlp)) {
            return rlp;
        }
        throw new IllegalStateException("a node is encoded before its children");
    }
}
