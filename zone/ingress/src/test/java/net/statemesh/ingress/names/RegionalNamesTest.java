// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.region.RegionalHosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class RegionalNamesTest {
    private static final RegionalHosts REGION = new RegionalHosts(
            "europe.test",
            List.of("192.0.2.53"),
            List.of("proof"),
            Map.of("shop.europe.test", new RegionalHosts.Host("team", "shop", List.of("192.0.2.2"), List.of())));

    @ParameterizedTest
    @CsvSource({
        "sHoP,A,NOERROR,3 192.0.2.2",
        "shop,AAAA,NOERROR,''",
        "other,A,SERVFAIL,''",
        "ns1,A,NOERROR,3600 192.0.2.53",
        "_acme-challenge,TXT,NOERROR,0 proof"
    })
    void aRegionalNameLeadsToTheHealthyZones(String label, String type, String code, String records) {
        Message reply = ask(label + ".europe.test.", type).orElseThrow();

        assertThat(Rcode.string(reply.getRcode())).isEqualTo(code);
        assertThat(reply.getSection(Section.ANSWER).stream()
                        .map(each -> each.getTTL() + " " + each.rdataToString())
                        .collect(Collectors.joining()))
                .isEqualTo(records);
    }

    @Test
    void otherNamesAreLeftToTheZone() {
        assertThat(ask("shop.eu-1.test.", "A")).isEmpty();
    }

    private static Optional<Message> ask(String name, String type) {
        return RegionalNames.answer(
                REGION,
                List.of(),
                Message.newQuery(Record.newRecord(Name.fromConstantString(name), Type.value(type), DClass.IN)),
                0);
    }
}
