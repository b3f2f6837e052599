// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import net.statemesh.acceptance.Shell;

/** The owner creates a PostgreSQL database, and an application writes to it. The last stage restores a dropped table. */
final class DatabasesJourney extends Journey implements Journey.WithFinish {
    private final OwnedDatabase shop;
    private int orders;

    DatabasesJourney(Customer customer) {
        super(customer);
        shop = new OwnedDatabase(customer.actor(), "shop");
    }

    @Override
    void perform() throws IOException {
        shop.run("create", "--size=1Gi", "--memory=256Mi").sql("create table orders (id int primary key)");
        shop.deployClient("till", "sleep 1000000 & wait");
        // The reserve for crash recovery must occupy its blocks.
        eventually(() -> assertThat(exec(owner(), shop.server(), "du -m /data/postgres/reserve")
                        .succeeded())
                .startsWith("48\t"));
    }

    /** Each check also adds an order, which the next one must find. */
    @Override
    void verify() {
        orders++;
        String script =
                "PGCONNECT_TIMEOUT=%d psql \"$DATABASE_URL\" -qAtc 'insert into orders values (%d) on conflict do nothing; select count(*) from orders'"
                        .formatted(RESPONSE_SECONDS, orders);
        eventually(() -> assertThat(exec(owner(), "till", script).succeeded()).isEqualTo(orders + "\n"));
    }

    @Override
    public void finish() {
        shop.awaitFirstBackup();
        verify();
        String before = shop.sql("select now()");
        shop.sql("drop table orders");
        new OwnedDatabase(owner(), "restored").run("restore", "--from=shop", "--time", before, "--no-backups");
        owner().ok("deploy", "till", "--database=restored", Shell.LONG_TIMEOUT);
        verify();
        owner().ok("apps", "delete", "till", "--yes");
        shop.run("delete", "--backups", "--yes");
        assertThat(owner().ok("deleted", "list")).containsPattern("database +shop ");
        owner().ok("deleted", "purge", "database/shop", "--yes");
    }
}
