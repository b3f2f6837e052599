// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DomainCheckTest {
    private static final DomainCheck.Target TARGET = new DomainCheck.Target(
            "shop-x.z.net", List.of("192.0.2.1"), Set.of("192.0.2.1", "192.0.2.2"), List.of("ca.example"));

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : List.of(text.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop-x.z.net         | 192.0.2.1             |              |            | true  |
            cdn.org shop-x.z.net | 192.0.2.1             |              | ca.example | true  |
                                 | 192.0.2.2             | shop-x.z.net |            | true  |
            other-y.z.net        | 192.0.2.1             |              |            | false | change  a.org. CNAME other-y.z.net.  to  shop-x.z.net.
                                 | 192.0.2.1             |              |            | false | add  _statemesh.a.org. TXT "shop-x.z.net"
                                 | 192.0.2.1             | other-y.z.net|            | false | add  _statemesh.a.org. TXT "shop-x.z.net"
                                 |                       | shop-x.z.net |            | true  | add  a.org. A 192.0.2.1
                                 | 192.0.2.1 2001:db8::1 | shop-x.z.net |            | true  | remove  a.org. AAAA 2001:db8::1
                                 | 198.51.100.7          | shop-x.z.net |            | true  |
            cdn.org              | 198.51.100.7          | shop-x.z.net |            | true  |
            shop-x.z.net         | 192.0.2.1             |              | other.ca   | true  | add  a.org. CAA 0 issue "ca.example"
            """)
    void saysExactlyWhatIsMissing(
            String aliases,
            String addresses,
            String proofs,
            String authorities,
            boolean proven,
            @Nullable String missing) {
        DomainCheck.Records found =
                new DomainCheck.Records(words(aliases), words(addresses), words(proofs), words(authorities));

        assertThat(DomainCheck.of("a.org", found, TARGET))
                .isEqualTo(new DomainCheck(proven, Stream.ofNullable(missing).toList()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            198.51.100.7          |          | true
            192.0.2.1 2001:db8::1 |          | true
                                  |          | false
            192.0.2.1             | other.ca | false
            """)
    void onlyAMissingAddressOrCaaPreventsAnOrder(String addresses, String authorities, boolean allowed) {
        DomainCheck.Records found =
                new DomainCheck.Records(List.of(), words(addresses), List.of(TARGET.host()), words(authorities));

        assertThat(DomainCheck.allowsOrder(found, TARGET)).isEqualTo(allowed);
    }

    @Test
    void domainWithoutRecordsIsToldBothWays() {
        assertThat(DomainCheck.of("a.org", new DomainCheck.Records(List.of(), List.of(), List.of(), List.of()), TARGET)
                        .missing())
                .first()
                .isEqualTo("add  a.org. CNAME shop-x.z.net.");
    }
}
