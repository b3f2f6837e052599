// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The zone's public name server, asked over its sockets. */
@Timeout(60)
class RouterNamesTest {
    private static final String ZONE = "local-1.statemesh.localhost.";

    private RouterFixture fixture;

    @BeforeEach
    void start(@TempDir Path folder) {
        fixture = RouterFixture.ofThePublic(folder);
        fixture.edge(Map.of(
                "dnsPort", "53", "addresses", "192.0.2.1,192.0.2.2", "nameServers", "192.0.2.53", "caa", "ca.example"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private Message ask(String name, int type, boolean overTcp) throws IOException {
        SimpleResolver resolver =
                new SimpleResolver(fixture.router().dnsAddresses().getFirst());
        resolver.setTCP(overTcp);
        return resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sHoP-abcde.              | A    | NOERROR  | 192.0.2.1;192.0.2.2
            a.b.                     | A    | NOERROR  | 192.0.2.1;192.0.2.2
            ''                       | A    | NOERROR  | 192.0.2.1;192.0.2.2
            shop.                    | AAAA | NOERROR  | ''
            shop.                    | CAA  | NOERROR  | 0 issue "ca.example"
            ''                       | NS   | NOERROR  | ns1.local-1.statemesh.localhost.
            shop.                    | NS   | NOERROR  | ''
            ns1.                     | A    | NOERROR  | 192.0.2.53
            below.ns1.               | A    | NXDOMAIN | ''
            _acme-challenge.         | A    | NOERROR  | ''
            below._acme-challenge.   | TXT  | NXDOMAIN | ''
            """)
    void nameIsAnsweredWithAuthority(String below, String type, String code, String records) throws IOException {
        for (boolean overTcp : List.of(false, true)) {
            Message answer = ask(below + ZONE, Type.value(type), overTcp);

            assertThat(Rcode.string(answer.getRcode())).isEqualTo(code);
            assertThat(answer.getHeader().printFlags()).contains("aa").doesNotContain("ra");
            assertThat(answer.getSection(Section.ANSWER).stream()
                            .map(Record::rdataToString)
                            .sorted()
                            .collect(Collectors.joining(";")))
                    .isEqualTo(records);
            assertThat(answer.getSection(Section.ANSWER))
                    .allMatch(each -> each.getName().toString().equals(below + ZONE));
            assertThat(answer.getSection(Section.AUTHORITY)).hasSize(records.isEmpty() ? 1 : 0);
        }
    }

    @Test
    void otherZonesAreRefused() throws IOException {
        assertThat(ask("example.org.", Type.A, false).getRcode()).isEqualTo(Rcode.REFUSED);
        assertThat(ask("x" + ZONE, Type.A, true).getRcode()).isEqualTo(Rcode.REFUSED);
    }

    @Test
    void routerThatKnowsNoRoutersDeniesNoName() throws IOException {
        fixture.edge(Map.of("dnsPort", "53", "nameServers", "192.0.2.53"));

        assertThat(ask("shop." + ZONE, Type.A, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
    }
}
