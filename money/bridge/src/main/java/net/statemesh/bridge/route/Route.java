// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.TypedData;

/** The public description of a bridge for one token. Users and attesters get it as a file. */
public record Route(int version, End home, End foreign, Address payments, Policy policy) {
    static final int VERSION = 1;
    private static final String TRANSFER =
            "Transfer(uint256 sourceChain,address source,uint64 id,address recipient,uint64 amount,bytes32 zone)";

    /** The minter or the vault, with its token. */
    public record End(long chainId, Address gateway, Address token) {
        TypedData domain() {
            return new TypedData("StateMesh Bridge", chainId, gateway);
        }
    }

    public Route {
        if (version != VERSION) {
            throw new IllegalArgumentException("version is " + version + ", but this release reads version " + VERSION);
        }
        if (home.chainId < 1 || foreign.chainId < 1 || home.chainId == foreign.chainId) {
            throw new IllegalArgumentException("home.chainId is " + home.chainId + " and foreign.chainId is "
                    + foreign.chainId + ", but they must be positive and differ");
        }
    }

    public End source(Direction direction) {
        return direction == Direction.DEPOSIT ? foreign : home;
    }

    public End target(Direction direction) {
        return direction == Direction.DEPOSIT ? home : foreign;
    }

    /** The digest binds both chains and both contracts. */
    public Word digest(Direction direction, Transfer transfer) {
        End source = source(direction);
        return target(direction)
                .domain()
                .digest(
                        TRANSFER,
                        Word.of(source.chainId),
                        source.gateway.toWord(),
                        Word.of(transfer.id()),
                        transfer.recipient().toWord(),
                        Word.of(transfer.amountMicros()),
                        transfer.zone());
    }
}
