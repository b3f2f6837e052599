// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/** Accounts of foundry's public test mnemonic, which both chains give a million coins. Each flow has its own, so that nonces are the same on both. */
enum Account {
    CAST("ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"),
    FORGE("59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d"),
    VIEM("5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a"),
    ETHERS("7c852118294e51e653712a81e05800f419141751be58f605c371e15141b007a6"),
    WEB3J("47e179ec197488593b187f80a00eb0da91f1b9d0b13f8733639f19c30a34926a"),
    HARDHAT("8b3a350cf5c34c9194ca85829a2df0ec3153be0318b5e2d3348e872092edffba"),
    METAMASK("92db14e403b83dfe3df233f83dfa3a0d7096f21ca9b0d6d6b8d88b2b4ec1564e"),
    OSAKA("dbda1821b80551c9d65939329250298aa3472ba22feea921c0cf5d620ea67b97"),
    GUEST("4bbbf85ce3377467afe5d46f804f221813b2bb87f24d81f60f1fcdbf7cbf4356");

    private final String key;

    Account(String key) {
        this.key = key;
    }

    /** Its private key, as clients take it. */
    String key() {
        return "0x" + key;
    }

    SigningKey signing() {
        return SigningKey.of(Word.ofHex(key));
    }

    Address address() {
        return signing().address();
    }
}
