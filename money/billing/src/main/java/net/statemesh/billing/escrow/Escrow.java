// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;

/**
 * Where a zone's deposits are.
 *
 * @param configured empty on a development chain, where {@code zoneKey} deploys the contracts and makes the first
 *     deposit
 * @param zoneKey the key of the zone's wallet
 */
public record Escrow(String rpcUrl, String zone, Optional<Pot> configured, SigningKey zoneKey, SigningKey settlerKey) {
    /** At the default prices, this pays for 1,000 vCPUs for 30 years. */
    private static final long DEVELOPMENT_DEPOSIT_MICROS = 1_000_000L * 1_000_000;

    private static final long ZONE_HOURLY_LIMIT_MICROS = 1_000_000L * 1_000_000;

    PaymentsContract open(Ledger ledger) {
        Chain chain = ledger.fence(Chain.at(rpcUrl));
        return new PaymentsContract(chain, configured.orElseGet(() -> {
            Pot pot = DevPayments.installCurrent(Transactor.shared(chain, zoneKey), zone, settlerKey.address());
            limitZoneWallet(new PaymentsContract(chain, pot));
            DevPayments.depositUpTo(rpcUrl, zoneKey, pot, DEVELOPMENT_DEPOSIT_MICROS);
            return pot;
        }));
    }

    /** The zone's wallet funds credits and sponsored projects, and needs no protection from its own zone. It keeps a limit that it has set. */
    void limitZoneWallet(PaymentsContract payments) {
        if (payments.pool()
                .filter(pool -> !pool.funds(zoneKey.address()).hasLimit())
                .isPresent()) {
            Transactor.shared(payments.chain(), zoneKey)
                    .send(payments.call("setLimit", zoneKey.address(), ZONE_HOURLY_LIMIT_MICROS, 0, Bytes.EMPTY));
        }
    }

    /**
     * Returns the owner of each node key's Time Tower, if it has one, so that a stolen node key cannot take the
     * earnings.
     */
    Map<String, String> operatorsOf(Set<String> nodeKeys) {
        if (!Chain.at(rpcUrl).hasCode(SystemContracts.TIME_TOWERS.address())) {
            return Map.of();
        }
        ChainState state = ChainState.at(new ChainClient(rpcUrl));
        boolean hasOwners = state.hasRegistry();
        return state
                .towers()
                .towersOfNodes(nodeKeys.stream().map(Address::ofHex).toList())
                .stream()
                .filter(tower -> !tower.operator().equals(Address.ZERO))
                .collect(Collectors.toMap(
                        tower -> tower.nodeKey().toString(),
                        tower -> (hasOwners
                                        ? state.towers()
                                                .holdingOf(tower.operator())
                                                .owner()
                                        : tower.operator())
                                .toString()));
    }
}
