// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.AtomicFile;

/**
 * The genesis of a zone's own chain on which one proof per epoch keeps a node elected.
 *
 * <p>By default, one gap of 20 seconds between two proofs can get a node jailed. Several journeys on a slow host can starve a tower for
 * that long. The zone would then drain the node, and interrupt the journeys whose buckets, databases or file systems run there.
 */
final class LenientGenesis {
    private LenientGenesis() {}

    /** Writes the network file and its keys to the control machine's disk, before the first {@code up --engine kubernetes}. */
    static void write(Path zoneFolder) throws IOException {
        // `up` accepts a folder that is not empty only if it looks like that of an interrupted start.
        Files.createFile(Files.createDirectories(zoneFolder.resolve("run")).resolve("command.lock"));

        Path machine = zoneFolder.resolve("nodes").resolve(Setup.CONTROL_MACHINE);
        Path zone =
                Files.createDirectories(machine.resolve("var/lib/statemesh")).resolve("zone");
        Files.createDirectories(
                zone.resolve("chain/validator-1"), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        Address validator = KeyFile.readOrMake(zone.resolve("chain/validator-1/validator.key"))
                .address();
        Address account = KeyFile.readOrMake(zone.resolve("account.key")).address();
        Files.writeString(zone.resolve("chain/network.json"), networkFile(validator, account));
    }

    /** Only {@code livenessBasisPoints} and {@code proofsBasisPoints} differ from the default rules. No journey needs Multicall3. */
    private static String networkFile(Address validator, Address account) {
        return """
                {
                  "name": "local-1",
                  "chainId": 21325,
                  "protocolVersion": 3,
                  "startSeconds": %1$d,
                  "rules": {
                    "epochMillis": 60000, "epochGas": 20000000000, "blockGasLimit": 100000000, "emptyBlockMillis": 4000,
                    "targetGasPerSecond": 100000000, "minBaseFee": "1000000000", "rewardPerSecond": "1000000000000000000"
                  },
                  "staking": {
                    "governor": "%3$s", "minSelfStakeWei": "1000000000000000000", "maxValidators": 100, "maxDelegationFactor": 15,
                    "maxCommissionBasisPoints": 2000, "slashBasisPoints": 1000, "withdrawalDelaySeconds": 300
                  },
                  "founders": [{"owner": "%2$s", "signer": "%2$s", "stakeWei": "1000000000000000000000"}],
                  "balances": {"%3$s": "1000000000000000000000000"},
                  "faucet": {"balance": "1000000000000000000000000", "amount": "10000000000000000000", "intervalSeconds": 3600},
                  "towers": {
                    "discriminantBits": 512,
                    "rewardPerSlot": "1000000000000000000",
                    "rules": {
                      "livenessBasisPoints": 0, "proofsBasisPoints": 1,
                      "slotSeconds": 5, "graceSlots": 2, "minEpochSlots": 6, "sentenceEpochs": 1, "maxNodes": 100, "restSlots": 17280,
                      "squarings": 5000, "minBalanceWei": "1000000000000000000", "maxRewardWei": "10000000000000000"
                    }
                  }
                }
                """.formatted(Instant.now().getEpochSecond(), validator, account);
    }
}
