// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.trie.PlacedNode.Branch;
import net.statemesh.evm.trie.PlacedNode.Extension;
import net.statemesh.evm.trie.PlacedNode.Leaf;
import net.statemesh.evm.trie.PlacedNode.Open;
import net.statemesh.evm.trie.PlacedNode.Reference;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Applies a batch of changes to a stored trie, and hashes each affected node once. Keys are 32-byte hashes. Nodes are
 * stored by their path from the root (their <em>place</em>), so a new node overwrites the old one and leaves no
 * garbage.
 *
 * <p>The first pass descends with the sorted entries and gives each child its range. It marks every node that it loads
 * as deleted, and splits or merges nodes as needed. The second pass encodes the changed nodes bottom-up and records
 * them at their new places. Except for the root, nodes shorter than 32 bytes are embedded in their parents. Untouched
 * subtrees remain references.
 *
 * <p>An update runs on the caller's thread and only reads the source, which must not change meanwhile. The caller
 * stores the result.
 */
public final class TrieUpdate {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] path, byte[] value) {
        boolean isRemoval() {
            return value.length == 0;
        }
    }

    /**
     * The new root and the nodes to store.
     *
     * @param nodes encodings by place; an empty one means a deletion
     */
    public record Result(Word root, Map<Bytes, Bytes> nodes) {}

    private static final int PATH_LENGTH = 2 * Word.BYTES;
    private static final Bytes ROOT = Bytes.EMPTY;

    private final NodeSource source;
    private final Map<Bytes, Bytes> nodes = new HashMap<>();

    private TrieUpdate(NodeSource source) {
        this.source = source;
    }

    /** Applies the entries. An empty value removes its key. */
    public static Result of(NodeSource source, Map<Word, Bytes> entries) {
        return new TrieUpdate(source).run(sorted(entries));
    }

    private static Entry[] sorted(Map<Word, Bytes> entries) {
        Entry[] sorted = new Entry[entries.size()];
        int count = 0;
        for (Map.Entry<Word, Bytes> entry : entries.entrySet()) {
            sorted[count++] = new Entry(
                    Nibbles.of(entry.getKey().toBytes()), entry.getValue().shared());
        }
        Arrays.sort(sorted, Comparator.comparing(Entry::path, Arrays::compare));
        return sorted;
    }

    private Result run(Entry[] entries) {
        Bytes stored = source.node(ROOT);
        Open root = stored == null || stored.isEmpty() ? null : PlacedNode.decode(stored.shared());
        Open changed = updated(root, entries, 0, entries.length, 0);
        if (changed == null) {
            nodes.put(ROOT, Bytes.EMPTY);
            return new Result(MerkleTrie.EMPTY_ROOT, nodes);
        }
        byte[] encoding = encodeSubtree(changed, new byte[PATH_LENGTH], 0);
        nodes.put(ROOT, Bytes.wrap(encoding));
        return new Result(Keccak256.hash(encoding), nodes);
    }

    /** Applies a range of entries that share their first {@code depth} nibbles. Returns null for an empty subtree. */
    private @Nullable Open updated(@Nullable Open node, Entry[] entries, int from, int to, int depth) {
        if (from == to) {
            return node;
        }
        return switch (node) {
            case null -> buildSubtree(entries, from, to, depth);
            case Leaf leaf -> updateLeaf(leaf, entries, from, to, depth);
            case Extension extension -> updateExtension(extension, entries, from, to, depth);
            case Branch branch -> updateBranch(branch, entries, from, to, depth);
        };
    }

    private @Nullable Open buildSubtree(Entry[] entries, int from, int to, int depth) {
        int first = from;
        while (first < to && entries[first].isRemoval()) {
            first++;
        }
        int last = to - 1;
        while (last > first && entries[last].isRemoval()) {
            last--;
        }
        if (first == to) {
            return null;
        }
        if (first == last) {
            return new Leaf(Nibbles.from(entries[first].path, depth), entries[first].value);
        }
        int common = shared(entries[first].path, depth, entries[last].path, depth);
        Open fork = updateBranch(new Branch(), entries, first, last + 1, depth + common);
        return prefixed(Arrays.copyOfRange(entries[first].path, depth, depth + common), fork);
    }

    private @Nullable Open updateLeaf(Leaf leaf, Entry[] entries, int from, int to, int depth) {
        byte[] path = Nibbles.join(Arrays.copyOf(entries[from].path, depth), leaf.path());
        int place = from;
        while (place < to && Arrays.compare(entries[place].path, path) < 0) {
            place++;
        }
        if (place < to && Arrays.equals(entries[place].path, path)) {
            return buildSubtree(entries, from, to, depth);
        }
        Entry[] all = new Entry[to - from + 1];
        System.arraycopy(entries, from, all, 0, place - from);
        all[place - from] = new Entry(path, leaf.value());
        System.arraycopy(entries, place, all, place - from + 1, to - place);
        return buildSubtree(all, 0, all.length, depth);
    }

    private @Nullable Open updateExtension(Extension extension, Entry[] entries, int from, int to, int depth) {
        byte[] path = extension.path();
        int common = path.length;
        for (int i = from; i < to; i++) {
            if (!entries[i].isRemoval()) {
                common = Math.min(common, shared(path, 0, entries[i].path, depth));
            }
        }
        // entries that diverge earlier can only be removals of absent keys
        int first = from;
        while (first < to && shared(path, 0, entries[first].path, depth) < common) {
            first++;
        }
        int end = first;
        while (end < to && shared(path, 0, entries[end].path, depth) >= common) {
            end++;
        }
        if (first == end) {
            return extension;
        }
        if (common == path.length) {
            Open child = load(extension.child(), entries[first].path, depth + common);
            return prefixed(path, updated(child, entries, first, end, depth + common));
        }
        Branch fork = new Branch();
        byte[] rest = Nibbles.from(path, common + 1);
        fork.children()[path[common]] = rest.length == 0 ? extension.child() : new Extension(rest, extension.child());
        return prefixed(Arrays.copyOf(path, common), updateBranch(fork, entries, first, end, depth + common));
    }

    private @Nullable Open updateBranch(Branch branch, Entry[] entries, int from, int to, int depth) {
        @Nullable PlacedNode[] children = branch.children();
        int at = from;
        while (at < to) {
            int nibble = entries[at].path[depth];
            int end = at + 1;
            while (end < to && entries[end].path[depth] == nibble) {
                end++;
            }
            PlacedNode child = children[nibble];
            Open before = child == null ? null : load(child, entries[at].path, depth + 1);
            children[nibble] = updated(before, entries, at, end, depth + 1);
            at = end;
        }
        return collapsed(branch, entries[from].path, depth);
    }

    /** Replaces a branch that has fewer than two children. */
    private @Nullable Open collapsed(Branch branch, byte[] path, int depth) {
        int only = -1;
        for (int i = 0; i < Node.BRANCHES; i++) {
            if (branch.children()[i] != null) {
                if (only >= 0) {
                    return branch;
                }
                only = i;
            }
        }
        PlacedNode child = only < 0 ? null : branch.children()[only];
        if (child == null) {
            return null;
        }
        byte[] nibble = {(byte) only};
        byte[] place = Arrays.copyOf(path, depth + 1);
        place[depth] = (byte) only;
        Open open = load(child, place, depth + 1);
        if (open instanceof Branch && child instanceof Reference reference) {
            if (!reference.isEmbedded()) {
                nodes.remove(Bytes.wrap(place)); // the child is unchanged, so cancel its deletion
            }
            return new Extension(nibble, child);
        }
        return prefixed(nibble, open);
    }

    private static @Nullable Open prefixed(byte[] path, @Nullable Open node) {
        if (node == null || path.length == 0) {
            return node;
        }
        return switch (node) {
            case Leaf leaf -> new Leaf(Nibbles.join(path, leaf.path()), leaf.value());
            case Extension extension -> new Extension(Nibbles.join(path, extension.path()), extension.child());
            case Branch branch -> new Extension(path, branch);
        };
    }

    /** Decodes a child. A stored node is marked as deleted, until a new one takes its place. */
    private Open load(PlacedNode child, byte[] path, int depth) {
        return switch (child) {
            case Open open -> open;
            case Reference reference when reference.isEmbedded() -> PlacedNode.decode(reference.rlp());
            case Reference reference -> {
                Bytes place = Bytes.wrap(Arrays.copyOf(path, depth));
                Bytes stored = source.node(place);
                if (stored == null) {
                    throw new MissingNodeException(place);
                }
                nodes.put(place, Bytes.EMPTY);
                yield PlacedNode.decode(stored.shared());
            }
        };
    }

    /** Encodes a node after recording its changed descendants. */
    private byte[] encodeSubtree(Open node, byte[] place, int depth) {
        return switch (node) {
            case Leaf leaf -> PlacedNode.encode(leaf);
            case Extension extension -> {
                byte[] path = extension.path();
                System.arraycopy(path, 0, place, depth, path.length);
                PlacedNode child = storeChild(extension.child(), place, depth + path.length);
                yield PlacedNode.encode(new Extension(path, child));
            }
            case Branch branch -> {
                @Nullable PlacedNode[] children = branch.children();
                for (int i = 0; i < Node.BRANCHES; i++) {
                    PlacedNode child = children[i];
                    if (child != null) {
                        place[depth] = (byte) i;
                        children[i] = storeChild(child, place, depth + 1);
                    }
                }
                yield PlacedNode.encode(branch);
            }
        };
    }

    private PlacedNode storeChild(PlacedNode child, byte[] place, int depth) {
        return switch (child) {
            case Reference reference -> reference;
            case Open open -> {
                byte[] encoding = encodeSubtree(open, place, depth);
                if (encoding.length >= Word.BYTES) {
                    nodes.put(Bytes.wrap(Arrays.copyOf(place, depth)), Bytes.wrap(encoding));
                }
                yield new Reference(Node.reference(encoding));
            }
        };
    }

    private static int shared(byte[] a, int aFrom, byte[] b, int bFrom) {
        int most = Math.min(a.length - aFrom, b.length - bFrom);
        int mismatch = Arrays.mismatch(a, aFrom, aFrom + most, b, bFrom, bFrom + most);
        return mismatch < 0 ? most : mismatch;
    }

    /** Returns a proof like {@link MerkleTrie#prove}. */
    public static List<Bytes> prove(NodeSource source, Word key) {
        return PlacedProof.of(source, Nibbles.of(key.toBytes()));
    }
}
