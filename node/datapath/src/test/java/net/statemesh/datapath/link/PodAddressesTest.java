// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodAddressesTest {
    private static final Ipv4Range RANGE = Ipv4Range.of("10.64.1.0/29");

    @TempDir
    private Path folder;

    private PodAddresses addresses;

    @BeforeEach
    void open() {
        addresses = new PodAddresses(folder, RANGE);
    }

    @Test
    void whoAsksAgainKeepsHisAddress() {
        assertThat(take("a")).isEqualTo("10.64.1.2");
        assertThat(take("b")).isEqualTo("10.64.1.3");
        assertThat(take("a")).isEqualTo("10.64.1.2");
    }

    @Test
    void aFreedAddressIsTheLastToBeGivenOutAgain() {
        take("a");
        take("b");
        addresses.free("b");
        addresses.free("b");
        addresses = new PodAddresses(folder, RANGE);
        assertThat(take("c")).isEqualTo("10.64.1.4");
        take("d");
        take("e");
        assertThat(take("f")).isEqualTo("10.64.1.3");
        assertThatThrownBy(() -> take("g")).hasMessageContaining("all 5 addresses of 10.64.1.0/29 are in use");
    }

    @Test
    void whatGoneSandboxesHadIsFreeAgain() {
        take("a");
        take("b");
        addresses.keepOnly(Set.of("b"));
        assertThat(folder.resolve("10.64.1.2")).doesNotExist();
        assertThat(folder.resolve("10.64.1.3")).exists();
    }

    @Test
    void whatHostLocalHasWrittenCounts() throws IOException {
        Files.writeString(folder.resolve("10.64.1.2"), "old\r\neth0");
        Files.writeString(folder.resolve("last_reserved_ip.0"), "10.64.1.2");
        Files.writeString(folder.resolve("lock"), "");
        assertThat(take("new")).isEqualTo("10.64.1.3");
        assertThat(take("old")).isEqualTo("10.64.1.2");
    }

    private String take(String sandbox) {
        return addresses.take(sandbox).toString();
    }
}
