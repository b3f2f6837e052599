// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class PublicZoneTest {
    private static final PublicZone ZONE = new PublicZone(
            Name.fromConstantString("prod.test."),
            List.of("192.0.2.53"),
            List.of("192.0.2.1"),
            List.of(),
            List.of("zone"),
            label -> label.equals("s3-a") ? List.of("one", "two") : List.of());

    @ParameterizedTest
    @CsvSource(textBlock = """
            # label, the TTL and data of each answer, the TTL of a negative response
            _acme-challenge,         0 zone,      ''
            _ACME-challenge.S3-a,    0 one;0 two, ''
            _acme-challenge.s3-b,    '',          0
            _acme-challenge.x.s3-a,  '',          300
            photos.s3-a,             '',          300
            """)
    void aChallengeIsServedOnlyForItsOwnName(String label, String answers, String negativeTtl) {
        Message reply = ZONE.answer(
                Message.newQuery(Record.newRecord(Name.fromConstantString(label + ".prod.test."), Type.TXT, DClass.IN)),
                0);

        assertThat(reply.getSection(Section.ANSWER).stream()
                        .map(each -> each.getTTL() + " " + each.rdataToString().replace("\"", ""))
                        .collect(Collectors.joining(";")))
                .isEqualTo(answers);
        assertThat(reply.getSection(Section.AUTHORITY).stream()
                        .map(each -> Long.toString(each.getTTL()))
                        .collect(Collectors.joining()))
                .isEqualTo(negativeTtl);
    }
}
