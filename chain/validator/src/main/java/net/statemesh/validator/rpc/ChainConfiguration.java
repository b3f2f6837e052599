// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.zip.CRC32;
import net.statemesh.evm.transaction.BlobBaseFee;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Fork;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockHashHistory;
import net.statemesh.ledger.store.Keys;

/** {@code eth_config} (EIP-7910): the current rules. Validators vote on upgrades, so the time of the next one is never known. */
final class ChainConfiguration {
    /** The EIP's names of the precompiles, indexed by address. */
    private static final String[] NAMES = {
        "",
        "ECREC",
        "SHA256",
        "RIPEMD160",
        "ID",
        "MODEXP",
        "BN254_ADD",
        "BN254_MUL",
        "BN254_PAIRING",
        "BLAKE2F",
        "KZG_POINT_EVALUATION",
        "BLS12_G1ADD",
        "BLS12_G1MSM",
        "BLS12_G2ADD",
        "BLS12_G2MSM",
        "BLS12_PAIRING_CHECK",
        "BLS12_MAP_FP_TO_G1",
        "BLS12_MAP_FP2_TO_G2"
    };

    private static final int P256 = 0x100;

    private final Backend backend;
    private final long chainId;

    ChainConfiguration(Backend backend, long chainId) {
        this.backend = backend;
        this.chainId = chainId;
    }

    void addTo(Map<String, Method> methods) {
        methods.put("eth_config", (chain, arguments) -> {
            ObjectNode out = JsonNodeFactory.instance.objectNode();
            out.set("current", current(chain));
            return out.putNull("next").putNull("last");
        });
    }

    private JsonNode current(ChainView chain) {
        Header genesis = chain.byNumber(0);
        if (genesis == null) {
            throw new IllegalStateException("the store has lost the first block");
        }
        CRC32 fork = new CRC32();
        fork.update(genesis.hash().toBytes());
        Upgrades.Activation current = new Upgrades.Activation(0, genesis.timestampSeconds(), Fork.CANCUN);
        for (Upgrades.Activation each : Upgrades.activations(chain.reading())) {
            fork.update(Keys.of(each.timestampSeconds()));
            current = each;
        }
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("activationTime", current.timestampSeconds());
        out.putObject("blobSchedule")
                .put("baseFeeUpdateFraction", BlobBaseFee.UPDATE_FRACTION)
                .put("max", 0)
                .put("target", 0);
        out.put("chainId", Hex.number(chainId));
        out.put("forkId", "0x%08x".formatted(fork.getValue()));
        ObjectNode precompiles = out.putObject("precompiles");
        for (Address address : backend.engine().precompiles().in(current.fork()).addresses()) {
            precompiles.put(name(address.toWord().w0()), address.toString());
        }
        ObjectNode contracts = out.putObject("systemContracts");
        if (current.fork().includes(Fork.OSAKA)) {
            contracts.put("HISTORY_STORAGE_ADDRESS", BlockHashHistory.ADDRESS.toString());
        }
        return out;
    }

    private static String name(long address) {
        if (address > 0 && address < NAMES.length) {
            return NAMES[(int) address];
        }
        return address == P256 ? "P256VERIFY" : "VDF_VERIFICATION";
    }
}
