// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.RefusedGenesisException;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.validator.core.ChainRecords;
import net.statemesh.validator.core.EpochRecord;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Rollback;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.SigningLogFile;
import net.statemesh.validator.node.Snapshots;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.store.RocksStore;

/** Offline repairs of a stopped node's store. */
public final class ChainRepair {
    private ChainRepair() {}

    /**
     * Returns whether this node is the only validator, so that no other node can restore events that are removed here.
     */
    public static boolean isAlone(ValidatorConfig config) {
        Path key = config.validatorKey();
        if (key == null) {
            return false;
        }
        try (RocksStore store = RocksStore.open(config.folder().resolve(ValidatorNode.STORE))) {
            EpochRecord epoch = ChainRecords.epoch(store);
            return epoch != null
                    && epoch.validators().size() == 1
                    && epoch.validators()
                            .getFirst()
                            .signer()
                            .equals(KeyFile.read(key).address());
        } catch (IOException e) {
            throw unchangeable(config, e);
        }
    }

    /** Rolls back to the start of an epoch and returns the number of the latest remaining block. */
    public static long rollBack(ValidatorConfig config, int epoch) {
        Network network = NetworkFile.read(config.network()).network();
        boolean isAlone = isAlone(config);
        try (RocksStore store = RocksStore.open(config.folder().resolve(ValidatorNode.STORE))) {
            long newest = Rollback.toEpoch(store, ValidatorNode.engine(network), network, epoch);
            Snapshots.setAsideFrom(config.folder(), epoch);
            if (isAlone) {
                // No other validator can return the discarded events, so the record would block signing forever.
                Files.deleteIfExists(SigningLogFile.beside(config.recordBeside(), Ledger.hash(store, 0)));
            }
            return newest;
        } catch (RefusedGenesisException e) {
            throw NetworkFile.refused(config.network(), e);
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    ValidatorErrors.NO_WAY_BACK,
                    "--epoch " + epoch + " is not accepted.",
                    List.of("" + e.getMessage()),
                    List.of());
        } catch (IOException | WrongChainException e) {
            throw unchangeable(config, e);
        }
    }

    private static StateMeshException unchangeable(ValidatorConfig config, Exception cause) {
        return new StateMeshException(
                ValidatorErrors.BAD_STORE,
                "The chain in '" + config.folder() + "' cannot be changed.",
                List.of("" + cause.getMessage()),
                List.of("stop its node first: statemesh down"));
    }
}
