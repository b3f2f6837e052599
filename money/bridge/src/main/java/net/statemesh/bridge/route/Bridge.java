// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.List;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;

/** A route with a node of each chain. */
public record Bridge(Route route, Chain home, Chain foreign) {
    public Gateway minter() {
        return Gateway.of(route, route.home(), home);
    }

    public Gateway vault() {
        return Gateway.of(route, route.foreign(), foreign);
    }

    public List<Gateway> ends() {
        return List.of(vault(), minter());
    }

    public Gateway source(Direction direction) {
        return direction == Direction.DEPOSIT ? vault() : minter();
    }

    public Gateway target(Direction direction) {
        return direction == Direction.DEPOSIT ? minter() : vault();
    }

    /** Returns this bridge if the nodes serve its chains and the contracts name each other. */
    public Bridge verified() {
        for (Direction direction : Direction.values()) {
            Gateway source = source(direction);
            source.chain().require(source.end().chainId());
            if (!source.status().remote().equals(route.target(direction).gateway())
                    || !source.contract()
                            .view("token")
                            .asAddress()
                            .equals(source.end().token())) {
                throw PaymentErrors.error(
                        BridgeErrors.BAD_ROUTE,
                        "The contract on chain " + source.end().chainId() + " belongs to another route.",
                        "get the route file from the bridge's operators");
            }
        }
        return this;
    }
}
