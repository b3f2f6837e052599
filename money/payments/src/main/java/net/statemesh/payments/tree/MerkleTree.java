// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.TypedData;

/**
 * A tree with the layout of OpenZeppelin's {@code StandardMerkleTree}: a heap that ends with the leaves in descending
 * order.
 */
final class MerkleTree {
    private final Word[] nodes;

    MerkleTree(List<Word> leaves) {
        nodes = new Word[2 * leaves.size() - 1];
        int next = nodes.length - 1;
        for (Word leaf : leaves.stream().sorted().toList()) {
            nodes[next--] = leaf;
        }
        for (; next >= 0; next--) {
            Word left = nodes[2 * next + 1];
            Word right = nodes[2 * next + 2];
            nodes[next] = left.compareTo(right) < 0 ? TypedData.hash(left, right) : TypedData.hash(right, left);
        }
    }

    Word root() {
        return nodes[0];
    }

    List<Word> proof(Word leaf) {
        int index = Arrays.binarySearch(nodes, nodes.length / 2, nodes.length, leaf, Comparator.reverseOrder());
        if (index < 0) {
            throw new IllegalArgumentException("the tree has no leaf " + leaf);
        }
        List<Word> proof = new ArrayList<>();
        for (; index > 0; index = (index - 1) / 2) {
            proof.add(nodes[index % 2 == 1 ? index + 1 : index - 1]);
        }
        return proof;
    }
}
