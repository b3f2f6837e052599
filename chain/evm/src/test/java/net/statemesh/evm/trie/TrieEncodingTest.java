// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** Roots of small tries whose nodes are encoded by hand, after appendices B to D of the Yellow Paper. */
class TrieEncodingTest {
    private static final HexFormat HEX = HexFormat.of();
    /** Leaves whose remaining path is the nibble 0, with the values 61 and 62. */
    private static final String LEAVES = "c23061" + "c23062";

    /** Each entry is {@code key=value} in hexadecimal. */
    private static Word root(String... entries) {
        MerkleTrie trie = new MerkleTrie();
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            trie.put(HEX.parseHex(parts[0]), HEX.parseHex(parts[1]));
        }
        return trie.rootHash();
    }

    private static Word hash(String node) {
        return Keccak256.hash(HEX.parseHex(node));
    }

    private static String empty(int slots) {
        return "80".repeat(slots);
    }

    @Test
    void emptyTrieIsTheHashOfTheEmptyString() {
        assertThat(root()).isEqualTo(Word.ofHex("56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421"));
    }

    @Test
    void singleEntryIsALeaf() {
        assertThat(root("12=61")).isEqualTo(hash("c4" + "822012" + "61"));
    }

    @Test
    void differentFirstNibblesMakeABranch() {
        assertThat(root("10=61", "20=62")).isEqualTo(hash("d5" + empty(1) + LEAVES + empty(14)));
    }

    @Test
    void commonPrefixMakesAnExtension() {
        assertThat(root("1230=61", "1240=62")).isEqualTo(hash("d9" + "820012" + "d5" + empty(3) + LEAVES + empty(12)));
    }

    @Test
    void keyThatIsAPrefixOfAnotherEndsInTheBranch() {
        assertThat(root("12=61", "1230=62"))
                .isEqualTo(hash("d7" + "820012" + "d3" + empty(3) + "c23062" + empty(12) + "61"));
    }

    @Test
    void nodeIsReplacedByItsHashFrom32Bytes() {
        String inline = "de309c" + "ab".repeat(28);
        String hashed = "a0" + HEX.formatHex(hash("df309d" + "ab".repeat(29)).toBytes());

        assertThat(root("10=" + "ab".repeat(28), "20=" + "ab".repeat(29)))
                .isEqualTo(hash("f84f" + empty(1) + inline + hashed + empty(14)));
    }
}
