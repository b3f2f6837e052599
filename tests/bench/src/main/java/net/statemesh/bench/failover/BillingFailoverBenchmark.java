// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Powers off the one of three control machines that has the ledger's primary, and measures the time until billing is active on another.
 * The peer is Patroni alone: the time until the successor's database is writable. It needs root and Patroni.
 */
public final class BillingFailoverBenchmark implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final String FIRST = "control-1";
    private static final String BACKUP = "/etc/statemesh/join.age";
    private static final String PRELUDE = """
            export STATEMESH_ZONE_PASSPHRASE=twelve-characters
            sql() { PGPASSWORD=$(cat /var/lib/statemesh/zone/postgres/password) psql -XAt -h 127.0.0.1 -p 15430 -U billing -c "$1"; }
            metrics() { curl -s --noproxy '*' -m 1 http://127.0.0.1:15431/metrics; }
            await() { text=$1; shift; until "$@" 2>/dev/null | grep -q "^$text"; do sleep 0.25; done; }
            """;

    @Override
    public String name() {
        return "failover-billing";
    }

    @Override
    public void run(Figures out) throws IOException {
        double[] patroni = new double[ROUNDS];
        double[] billing = new double[ROUNDS];
        try (PackagedZone zone =
                PackagedZone.withBilling(PackagedZone.onKubernetes("--validators=1", "--nodes=1", "--bare"))) {
            Product product = zone.product();
            addControlMachines(product);
            String primary = FIRST;
            for (int round = 0; round < ROUNDS; round++) {
                String successor = on(product, primary, """
                        await 'statemesh_billing_standbys 2' metrics
                        standby="select application_name from pg_stat_replication where sync_state = 'sync'"
                        await control sql "$standby"; sql "$standby"
                        """);
                long lost = zone.kill(primary).toEpochMilli();
                double[] seconds = on(product, successor, """
                        await f sql 'select pg_is_in_recovery()'; date +%s%3N
                        await 'statemesh_billing_active 1' metrics; date +%s%3N
                        """)
                        .lines()
                        .mapToDouble(millis -> (Long.parseLong(millis) - lost) / 1e3)
                        .toArray();
                patroni[round] = seconds[0];
                billing[round] = seconds[1];
                zone.start(primary);
                on(product, primary, "await 'statemesh_billing_active 0' metrics");
                primary = successor;
            }
        }
        out.rounds(name(), billing, "s");
        out.rounds(name() + "-patroni", patroni, "s");
    }

    private static void addControlMachines(Product product) throws IOException {
        on(product, FIRST, "statemesh zone backup --no-images " + BACKUP);
        Path machines = product.folder().resolve("nodes");
        for (String machine : List.of("control-2", "control-3")) {
            String address = product.text("dev", "node", "add", machine);
            Files.copy(machines.resolve(FIRST + BACKUP), machines.resolve(machine + BACKUP));
            on(
                    product,
                    machine,
                    "statemesh zone join %s --no-install --machine %s --address %s %s"
                            .formatted(BACKUP, machine, address, PackagedZone.BINARIES.orElse("")));
        }
    }

    private static String on(Product product, String machine, String script) throws IOException {
        return product.text("dev", "node", "exec", machine, "--", "timeout", "10m", "sh", "-c", PRELUDE + script);
    }
}
