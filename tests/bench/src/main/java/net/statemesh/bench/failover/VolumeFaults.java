// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * PostgreSQL on a volume of the packaged product, under pgbench and fio with verification, while nodes lose their power, their link or their storage
 * service. After each fault every committed row has to be there, pgbench's books have to balance, and fio must not have complained.
 */
public final class VolumeFaults implements Benchmark {
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.volumes.faults", 200);
    private static final Duration LOOKS = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** "Own" is the node of the database; "other" has only a copy. */
    private enum Fault {
        OWN_POWER,
        OTHER_LINK,
        OWN_LINK,
        OTHER_SERVICE,
        OWN_SERVICE,
        OTHER_POWER
    }

    @Override
    public String name() {
        return "volume-faults";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (PackagedZone zone = new PackagedZone();
                ZoneWatch watch = new ZoneWatch(zone.kubeconfig(), "db");
                RowWriter rows = new RowWriter(
                        () -> watch.newest().map(pod -> pod.getStatus().getPodIP()))) {
            deploy(zone.product());
            rows.awaitCommit();
            await(
                    "the load",
                    () -> rows.ask(
                                    "select count(*) from pg_stat_activity where application_name = 'pgbench' and backend_type = 'client backend'")
                            .equals("2"));
            Map<Fault, List<Long>> gaps = new EnumMap<>(Fault.class);
            for (int round = 0; round < ROUNDS; round++) {
                Fault fault = Fault.values()[round % Fault.values().length];
                long gapMillis = strike(zone, watch, rows, fault).toMillis();
                gaps.computeIfAbsent(fault, _ -> new ArrayList<>()).add(gapMillis);
                check(rows);
                System.err.println("fault " + (round + 1) + ", " + fault + ": no commit for " + gapMillis
                        + " ms; nothing lost of " + rows.committed() + " rows");
            }
            gaps.forEach((fault, all) -> {
                String name = "pause-" + fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
                out.figure(
                        name + "-median",
                        Figures.median(
                                all.stream().mapToDouble(Long::doubleValue).toArray()),
                        "ms");
                out.figure(name + "-longest", Collections.max(all).doubleValue(), "ms");
            });
            out.figure("faults-without-loss", ROUNDS, "faults");
        }
    }

    /** Each node gets the image before. */
    private static void deploy(Product product) throws IOException {
        String folder = product.home().resolve("image").toString();
        product.run(Product.program("tests/acceptance/three-tiers/image", folder, "fio"));
        product.text("apps", "delete", "hello", "--yes");
        product.text("apps", "deploy", "db", "--path", folder, "-e", "TIER=queue", "--replicas", "3");
        product.text(
                "apps",
                "deploy",
                "db",
                "-e",
                "TIER=lasting-db",
                "-e",
                "LOAD=1",
                "--replicas",
                "1",
                "--volume",
                "data:/data:2Gi");
    }

    private static Duration strike(PackagedZone zone, ZoneWatch watch, RowWriter rows, Fault fault) throws Exception {
        watch.when("all nodes", () -> zone.nodes().stream().allMatch(watch::isUsed));
        await("three copies", watch::areVolumesHealthy);
        rows.awaitCommit();
        String own = watch.newest().orElseThrow().getSpec().getNodeName();
        String node = fault.name().startsWith("OWN")
                ? own
                : zone.nodes()
                        .get((zone.nodes().indexOf(own) + 1) % zone.nodes().size());
        switch (fault) {
            case OWN_POWER, OTHER_POWER -> zone.kill(node);
            case OWN_LINK, OTHER_LINK -> zone.product().text("dev", "node", "isolate", node);
            case OWN_SERVICE, OTHER_SERVICE -> zone.killProcess("storage-" + node);
        }
        Duration gap = rows.awaitCommit();
        if (fault != Fault.OWN_SERVICE) {
            await("a copy less", () -> !watch.areVolumesHealthy());
            zone.start(node);
        }
        return gap;
    }

    private static void check(RowWriter rows) throws SQLException {
        String findings = rows.ask("""
        select (%1$d - (select count(*) from rows where n <= %1$d)) || ' rows lost, books off by '
          || ((select sum(abalance) from pgbench_accounts) - (select coalesce(sum(delta), 0) from pgbench_history))
          || ', fio says [' || pg_read_file('/data/fio.log') || ']'
        """.formatted(rows.committed()));
        if (!findings.equals("0 rows lost, books off by 0, fio says []")) {
            throw new IllegalStateException(findings);
        }
    }

    static void await(String what, Callable<Boolean> reached) throws Exception {
        Instant limit = Instant.now().plus(PATIENCE);
        while (!reached.call()) {
            if (Instant.now().isAfter(limit)) {
                throw new IllegalStateException("not seen within " + PATIENCE + ": " + what);
            }
            Thread.sleep(LOOKS);
        }
    }
}
