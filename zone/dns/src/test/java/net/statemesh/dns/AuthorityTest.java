// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import net.statemesh.dns.ServiceNames.Endpoint;
import net.statemesh.dns.ServiceNames.Port;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** The table of the Kubernetes DNS specification, and what resolvers make of answers that differ from it. */
class AuthorityTest {
    private static final Port HTTP = new Port("http", "tcp", 8080);
    private static final ZoneNames NAMES = ZoneNames.of(List.of(
            new ServiceNames(
                    "team",
                    "web",
                    List.of("10.64.240.7"),
                    "",
                    List.of(HTTP),
                    List.of(new Endpoint("10.64.3.8", "web-0", List.of(HTTP)))),
            new ServiceNames(
                    "team",
                    "db",
                    List.of(),
                    "",
                    List.of(HTTP),
                    List.of(
                            new Endpoint("10.64.1.5", "db-0", List.of(HTTP)),
                            new Endpoint("10.64.2.6", "", List.of(new Port("http", "tcp", 9090))))),
            new ServiceNames("team", "orders-store", List.of("10.64.240.9"), "", List.of(), List.of()),
            new ServiceNames("team", "empty", List.of(), "", List.of(HTTP), List.of()),
            new ServiceNames("team", "mail", List.of(), "smtp.example.com", List.of(), List.of())));
    private final Authority authority = new Authority("eu-1", address -> address.startsWith("10.64."), "192.0.2.1");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "web.team.svc.cluster.local|A|web.team.svc.cluster.local. 5 IN A 10.64.240.7",
                "WEB.Team.svc.Cluster.local|A|WEB.Team.svc.Cluster.local. 5 IN A 10.64.240.7",
                "orders_store.team.svc.cluster.local|A|orders_store.team.svc.cluster.local. 5 IN A 10.64.240.9",
                "web.team.svc.eu-1|A|web.team.svc.eu-1. 5 IN A 10.64.240.7",
                "db.team.svc.cluster.local|A|db.team.svc.cluster.local. 5 IN A 10.64.1.5;db.team.svc.cluster.local. 5 IN A 10.64.2.6",
                "db-0.db.team.svc.cluster.local|A|db-0.db.team.svc.cluster.local. 5 IN A 10.64.1.5",
                "10-64-2-6.db.team.svc.cluster.local|A|10-64-2-6.db.team.svc.cluster.local. 5 IN A 10.64.2.6",
                "web-0.web.team.svc.cluster.local|A|web-0.web.team.svc.cluster.local. 5 IN A 10.64.3.8",
                "_http._tcp.web.team.svc.cluster.local|SRV|_http._tcp.web.team.svc.cluster.local. 5 IN SRV 0 100 8080 web.team.svc.cluster.local.",
                "_http._tcp.db.team.svc.cluster.local|SRV|_http._tcp.db.team.svc.cluster.local. 5 IN SRV 0 100 8080 db-0.db.team.svc.cluster.local.;_http._tcp.db.team.svc.cluster.local. 5 IN SRV 0 100 9090 10-64-2-6.db.team.svc.cluster.local.",
                "mail.team.svc.cluster.local|A|mail.team.svc.cluster.local. 5 IN CNAME smtp.example.com.",
                "console.eu-1.statemesh.localhost|A|console.eu-1.statemesh.localhost. 5 IN A 192.0.2.1",
                "dns-version.cluster.local|TXT|dns-version.cluster.local. 5 IN TXT 1.1.0",
                "10-64-1-5.team.pod.cluster.local|A|10-64-1-5.team.pod.cluster.local. 5 IN A 10.64.1.5",
                "7.240.64.10.in-addr.arpa|PTR|7.240.64.10.in-addr.arpa. 5 IN PTR web.team.svc.cluster.local.",
                "5.1.64.10.in-addr.arpa|PTR|5.1.64.10.in-addr.arpa. 5 IN PTR db-0.db.team.svc.cluster.local.",
            })
    void answersAsTheSpecificationSays(String name, String type, String expected) {
        Answer answer = ask(name, Type.value(type)).orElseThrow();
        assertThat(answer.code()).isEqualTo(Rcode.NOERROR);
        assertThat(answer.records())
                .extracting(record -> record.toString().replaceAll("\\s+", " "))
                .containsExactly(expected.split(";"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none.team.svc.cluster.local",
                "web.other.svc.cluster.local",
                "empty.team.svc.cluster.local",
                "db-1.db.team.svc.cluster.local",
                "web-1.web.team.svc.cluster.local",
                "db-0.web.team.svc.cluster.local",
                "_https._tcp.web.team.svc.cluster.local",
                "_http._udp.web.team.svc.cluster.local",
                "team.svc.cluster.local",
                "svc.cluster.local",
                "google.com.team.svc.cluster.local",
                "google.com.cluster.local",
                "1-2-3.team.pod.cluster.local",
                "1-2-3-400.team.pod.cluster.local",
                "9.9.64.10.in-addr.arpa"
            })
    void deniesWhatIsNotThereSoThatResolversSearchOn(String name) {
        assertThat(ask(name, Type.A).orElseThrow().code()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void aNameWithoutAnAddressOfThatKindIsNotDenied() {
        Answer answer = ask("web.team.svc.cluster.local", Type.AAAA).orElseThrow();
        assertThat(answer.code()).isEqualTo(Rcode.NOERROR);
        assertThat(answer.records()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "example.com",
                "local",
                "eu-1",
                "shop.eu-1",
                "localhost",
                "shop.eu-2.statemesh.localhost",
                "localhost.eu-1.example.com",
                "1.1.168.192.in-addr.arpa",
                "64.10.in-addr.arpa"
            })
    void saysNothingAboutNamesOfOthers(String name) {
        assertThat(ask(name, Type.A)).isEmpty();
    }

    @Test
    void everyReplicaComesToTheFrontInTurn() {
        Name name = Name.fromConstantString("db.team.svc.cluster.local.");
        List<Record> first =
                authority.answer(NAMES, name, Type.A, 0).orElseThrow().records();
        List<Record> second =
                authority.answer(NAMES, name, Type.A, 1).orElseThrow().records();
        assertThat(second).containsExactlyInAnyOrderElementsOf(first);
        assertThat(second.getFirst()).isEqualTo(first.getLast());
    }

    private Optional<Answer> ask(String name, int type) {
        return authority.answer(NAMES, Name.fromConstantString(name + "."), type, 0);
    }
}
