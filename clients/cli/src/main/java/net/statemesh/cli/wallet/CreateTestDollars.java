// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.Map;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.ChainOption;
import net.statemesh.cli.chain.ResultCommand;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import picocli.CommandLine.Mixin;

/** {@code settlement test-dollars}. */
final class CreateTestDollars extends ResultCommand {
    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final AccountKey key = new AccountKey();

    CreateTestDollars(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Transactor account = Transactor.shared(new Chain(chain.client(session)::exchange), key.read(session));
        String token = DevPayments.deployToken(account).toString();
        session.console()
                .progress("Nothing backs these dollars. The whole supply was given to " + account.address() + ".");
        return report(Json.tree(Map.of("token", token)), token);
    }
}
