// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.state;

import java.util.List;
import net.statemesh.evm.rlp.RlpException;
import net.statemesh.evm.rlp.RlpItem;
import net.statemesh.evm.rlp.RlpReader;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.trie.MerkleTrie;
import net.statemesh.evm.type.Word;

/** An account as stored in its trie leaf: [nonce, balance, storage root, code hash]. */
public record AccountRecord(Account account, Word storageRoot) {
    static final AccountRecord EMPTY = new AccountRecord(Account.EMPTY, MerkleTrie.EMPTY_ROOT);

    byte[] encode() {
        return new RlpWriter()
                .number(account.nonce())
                .number(account.balance())
                .text(storageRoot.toBytes())
                .text(account.codeHash().toBytes())
                .toList();
    }

    static AccountRecord decode(byte[] encoded) {
        try {
            if (RlpReader.decode(encoded) instanceof RlpItem.Sequence(List<RlpItem> fields)) {
                return new AccountRecord(
                        new Account(word(fields.get(0)).w0(), word(fields.get(1)), word(fields.get(3))),
                        word(fields.get(2)));
            }
        } catch (RlpException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalStateException("the store has an account that is damaged", e);
        }
        throw new IllegalStateException("the store has an account that is not a list");
    }

    private static Word word(RlpItem item) {
        if (item instanceof RlpItem.Text text) {
            return Word.ofBytes(text.value().shared());
        }
        throw new IllegalArgumentException("a field is a list");
    }
}
