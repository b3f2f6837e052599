// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.acceptance.Actor;

/** A customer of a network with two zones, who has one wallet and a project in each zone. The chain node that they use belongs to no zone. */
abstract class NetworkJourney extends Journey implements Journey.WithFinish {
    static final List<String> ZONES = List.of("local-1", "local-2");
    static final String APPLICATION = "shop";
    static final long DEPOSIT_MICROS = 20_000_000;

    final Customer remote = new Customer(setup, customer.name(), setup.secondZone());
    final List<Customer> logins = List.of(customer, remote);
    final String rpc = "http://" + setup.addressOf("validator-1") + ":8545";
    final Wallet wallet;

    NetworkJourney(Customer customer) throws IOException, InterruptedException {
        super(customer);
        logins.forEach(Customer::register);
        wallet = Wallet.create(customer);
        for (int zone = 0; zone < ZONES.size(); zone++) {
            logins.get(zone).admin().ok("peers", "allow", ZONES.get(1 - zone));
            logins.get(zone).actor().ok("peers", "allow", ZONES.get(1 - zone) + "/" + customer.name());
        }
    }

    /** Starts two zones with two nodes each, unless the system property {@code statemesh.zone} names the first of two that run. */
    static Setup start(String... options) {
        return Setup.startOrBorrow(words(List.of("--zones=2", "--nodes=2"), options));
    }

    /** Deposits into a zone's pot, and lets the wallet pay for the project there. */
    final void pay(Customer login) {
        walletAt(login).sign("wallet", "deposit", dollars(DEPOSIT_MICROS), "--rpc=" + rpc);
        eventually(() -> assertThat(
                        balance(login, wallet.address()).path("availableMicros").asLong())
                .isEqualTo(DEPOSIT_MICROS));
        walletAt(login).sign("bill", "link");
    }

    final Wallet walletAt(Customer login) {
        return new Wallet(login, wallet.key(), wallet.address());
    }

    final JsonNode balance(Customer login, String account) {
        return json(login.actor(), "wallet", "balance", account, "--rpc=" + rpc);
    }

    /** Waits until the pot has taken exactly what the ledger has charged the wallet, and that is more than {@code before}. Returns the amount. */
    final long awaitSettledCharges(Customer login, long before) {
        AtomicLong spent = new AtomicLong();
        eventually(() -> {
            JsonNode balance = balance(login, wallet.address());
            spent.set(balance.path("spentMicros").asLong());
            assertThat(spent.get())
                    .as("%s", balance)
                    .isGreaterThan(before)
                    .isEqualTo(
                            DEPOSIT_MICROS - balance.path("chainBalanceMicros").asLong());
        });
        return spent.get();
    }

    /** Recomputes the bill from the signed usage records, and compares it with the root on the chain. */
    final void awaitVerifiedBill(Customer login, long micros) {
        eventually(() -> assertThat(
                        json(login.actor(), "bill", "verify", "--from=2020-01-01", "--periods=1000", "--rpc=" + rpc)
                                .at("/wallets/0/verifiedMicros")
                                .asLong())
                .isGreaterThanOrEqualTo(micros));
    }

    /** A replica in each zone calls the application in the other. */
    final void awaitCallsAcross() {
        for (int zone = 0; zone < ZONES.size(); zone++) {
            Actor caller = logins.get(zone).actor();
            String url = "http://%s.%s.svc.%s:8080".formatted(APPLICATION, customer.name(), ZONES.get(1 - zone));
            eventually(() -> assertThat(exec(caller, APPLICATION, "busybox timeout 13 wget -qO- " + url)
                            .succeeded())
                    .isEqualTo(APPLICATION));
        }
    }

    static String dollars(long micros) {
        return BigDecimal.valueOf(micros, 6).toPlainString();
    }

    static void step(String text) {
        System.out.printf("%tT %s%n", System.currentTimeMillis(), text);
    }
}
