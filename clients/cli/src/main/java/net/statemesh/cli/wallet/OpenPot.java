// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.ChainOption;
import net.statemesh.cli.chain.ResultCommand;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code settlement open}. */
final class OpenPot extends ResultCommand {
    /** A root must be final before that of the next hour is due. */
    static final int MAX_DISPUTE_MINUTES = 55;

    @Parameters(paramLabel = "ZONE", description = "Name of the zone.")
    private String zone = "";

    @Option(
            names = "--token",
            paramLabel = "ADDRESS",
            description = "The stablecoin. Its contract PaymentsV2 is deployed if it is missing.")
    private @Nullable String token;

    @Option(
            names = "--payments",
            paramLabel = "ADDRESS",
            description = "Instead of --token: an existing contract of either version.")
    private @Nullable String payments;

    @Option(
            names = "--revoke-roots",
            description =
                    "Void all earlier roots, because the former settler's key was stolen. It needs a second-version pot.")
    private boolean revokesRoots;

    @Option(
            names = "--settler",
            required = true,
            paramLabel = "ADDRESS",
            description = "The account with which the billing service posts roots.")
    private String settler = "";

    @Option(
            names = "--arbiter",
            required = true,
            paramLabel = "ADDRESS",
            description =
                    "The account that decides disputes. In a second-version pot, a new one takes office after 7 days.")
    private String arbiter = "";

    @Option(
            names = "--hourly-cap",
            paramLabel = "AMOUNT",
            description =
                    "In a first-version pot, the most dollars that the zone can pay operators per hour (default: 1000).")
    private String cap = "1000";

    @Option(
            names = "--bond",
            paramLabel = "AMOUNT",
            description = "Dollars that a dispute puts at stake (default: 50).")
    private String bond = Integer.toString(Terms.DEFAULT_BOND_DOLLARS);

    @Option(
            names = "--dispute-minutes",
            paramLabel = "N",
            description = "How long a root can be disputed (default: 45).")
    private int disputeMinutes = Terms.DEFAULT_DISPUTE_MINUTES;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final AccountKey key = new AccountKey();

    OpenPot(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        if (disputeMinutes < 1 || disputeMinutes > MAX_DISPUTE_MINUTES) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "--dispute-minutes is " + disputeMinutes + ", but it must be from 1 to " + MAX_DISPUTE_MINUTES
                            + ".");
        }
        Terms terms = new Terms(
                HexArguments.address("--arbiter", arbiter),
                Duration.ofMinutes(disputeMinutes).toSeconds(),
                Terms.DEFAULT_EXIT_DELAY.toSeconds(),
                Amounts.parsePositive("--bond", bond));
        Address poster = HexArguments.address("--settler", settler);
        SigningKey owner = key.read(session);
        if (List.of(poster, owner.address()).contains(terms.arbiter())) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "--arbiter is the zone's owner or settler, who would decide disputes against itself.",
                    "name an independent party");
        }
        long capMicros = Amounts.parsePositive("--hourly-cap", cap);
        Transactor account = Transactor.shared(new Chain(chain.client(session)::exchange), owner);
        Address contract = contract(account);
        if (revokesRoots) {
            revoke(PaymentsContract.named(account.chain(), contract, owner.address(), zone), account, poster);
        }
        Pot pot = PaymentsContract.open(account, contract, zone, poster, capMicros, terms);
        if (pot.version() == 1) {
            session.console()
                    .progress(
                            "Warning: This pot is not of the second version, so customers cannot deposit. See 'statemesh settlement migrate'.");
        }
        return report(Json.tree(pot), pot.toJson());
    }

    private Address contract(Transactor account) {
        if (payments != null && token == null) {
            return HexArguments.address("--payments", payments);
        }
        if (token == null || payments != null) {
            throw new StateMeshException(
                    CliErrors.USAGE, "Pass either --token or --payments.", "statemesh settlement open --help");
        }
        return PoolContract.deploy(account, HexArguments.address("--token", token));
    }

    /** One transaction replaces the settler and revokes the roots, so that the thief cannot post in between. */
    private static void revoke(PaymentsContract pot, Transactor owner, Address settler) {
        if (pot.pool().isEmpty() || !pot.exists()) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "--revoke-roots needs an existing pot of the second version.",
                    "check ZONE, --token and --key");
        }
        owner.send(pot.call("setSettler", settler, true));
    }
}
