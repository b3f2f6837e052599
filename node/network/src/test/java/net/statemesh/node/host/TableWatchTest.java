// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("acceptance")
@Timeout(60)
class TableWatchTest {
    private static final NftTable TABLE = new NftTable("inet", "watched", "guard");
    private static final String RULES = "table inet watched { chain guard { counter drop; }; }\n";

    @AutoClose
    private final NetworkNamespace machine = new NetworkNamespace("table-watch");

    @Test
    void deletionIsReportedButReplacementIsNot() throws InterruptedException {
        String largeFirewall = IntStream.range(0, 5000)
                .mapToObj(port -> "add rule ip own input tcp dport " + port + " accept\n")
                .collect(Collectors.joining("", "flush ruleset\nadd table ip own\nadd chain ip own input\n", ""));
        for (String reload : List.of("flush ruleset\n", TABLE.removal(), largeFirewall, largeFirewall)) {
            nft(RULES);
            CountDownLatch lost = new CountDownLatch(1);
            try (Parts _ = machine.in(() -> TableWatch.start(TABLE, lost::countDown))) {
                nft(TABLE.removal() + RULES);
                nft(new NftTable("inet", "watched-not", "guard").removal());
                assertThat(machine.in(TABLE::isIntact)).isTrue();
                assertThat(lost.getCount()).isOne();

                nft(reload);
                lost.await();
                assertThat(machine.in(TABLE::isIntact)).isFalse();
            }
        }
    }

    @Test
    void tableWithoutRulesIsNotIntact() {
        nft(RULES);
        assertThat(machine.in(TABLE::isIntact)).isTrue();
        nft("flush table inet watched\n");
        assertThat(machine.in(TABLE::isIntact)).isFalse();
    }

    private void nft(String script) {
        machine.in(Executors.callable(() -> NftTable.apply(script)));
    }
}
