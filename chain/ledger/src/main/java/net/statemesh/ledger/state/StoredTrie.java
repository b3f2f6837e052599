// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.state;

import java.util.Map;
import net.statemesh.evm.trie.NodeSource;
import net.statemesh.evm.trie.TrieUpdate;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/** The account trie or one account's storage trie, with each node stored under its path. */
final class StoredTrie implements NodeSource {
    private final Reading reading;
    private final Table table;
    /** The key prefix of this trie's nodes. */
    private final byte[] owner;

    private StoredTrie(Reading reading, Table table, byte[] owner) {
        this.reading = reading;
        this.table = table;
        this.owner = owner;
    }

    static StoredTrie ofAccounts(Reading reading) {
        return new StoredTrie(reading, Table.ACCOUNT_TRIE, new byte[0]);
    }

    static StoredTrie ofStorage(Reading reading, Address owner) {
        return new StoredTrie(reading, Table.STORAGE_TRIE, owner.toBytes());
    }

    @Override
    public @Nullable Bytes node(Bytes path) {
        byte[] encoding = reading.get(table, key(path));
        return encoding == null ? null : Bytes.wrap(encoding);
    }

    private byte[] key(Bytes path) {
        return Keys.join(owner, path.shared());
    }

    /** Applies entries in the form of {@link TrieUpdate} and returns the new root. */
    Word update(Map<Word, Bytes> entries, Writes writes) {
        return update(this, entries, writes);
    }

    /** Builds the trie from these entries alone. The caller removes the old nodes. */
    Word replace(Map<Word, Bytes> entries, Writes writes) {
        return update(path -> null, entries, writes);
    }

    private Word update(NodeSource before, Map<Word, Bytes> entries, Writes writes) {
        TrieUpdate.Result result = TrieUpdate.of(before, entries);
        result.nodes().forEach((path, encoding) -> {
            if (encoding.isEmpty()) {
                writes.remove(table, key(path));
            } else {
                writes.put(table, key(path), encoding.shared());
            }
        });
        return result.root();
    }
}
