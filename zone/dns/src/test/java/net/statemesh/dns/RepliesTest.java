// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.dns.ServiceNames.Endpoint;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class RepliesTest {
    private static final Name NAME = Name.fromConstantString("Db.team.svc.cluster.local.");
    private final Message query = Message.newQuery(Record.newRecord(NAME, Type.A, DClass.IN));

    @Test
    void whatDoesNotFitIsCutAndSaysSo() throws IOException {
        Message reply = Replies.of(query, replicas(100));
        byte[] wire = Replies.wire(reply, Replies.maxDatagramBytes(query));
        assertThat(wire).hasSizeBetween(490, 512);
        Message read = new Message(wire);
        assertThat(read.getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(read.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(read.getHeader().getID()).isEqualTo(query.getHeader().getID());
        assertThat(read.getSection(Section.ANSWER)).hasSizeGreaterThan(20);
        assertThat(new Message(Replies.wire(reply, Message.MAXLENGTH)).getSection(Section.ANSWER))
                .hasSize(100);
    }

    @Test
    void clientsThatTakeLargerDatagramsGetThem() throws IOException {
        query.addRecord(new OPTRecord(4096, 0, 0), Section.ADDITIONAL);
        assertThat(Replies.maxDatagramBytes(query)).isEqualTo(Replies.MAX_DATAGRAM_BYTES);
        Message read = new Message(Replies.wire(Replies.of(query, replicas(60)), Replies.maxDatagramBytes(query)));
        assertThat(read.getHeader().getFlag(Flags.TC)).isFalse();
        assertThat(read.getSection(Section.ANSWER)).hasSize(60);
        assertThat(read.getOPT()).isNotNull();
    }

    @Test
    void aNoTellsForHowLongItIsGood() throws IOException {
        Message read = new Message(Replies.wire(Replies.of(query, replicas(0)), 512));
        assertThat(read.getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(read.getSection(Section.AUTHORITY))
                .singleElement()
                .extracting(Record::getType)
                .isEqualTo(Type.SOA);
        assertThat(read.getQuestion().getName().toString()).isEqualTo("Db.team.svc.cluster.local.");
    }

    private static Answer replicas(int count) {
        List<Endpoint> endpoints = IntStream.range(0, count)
                .mapToObj(i -> new Endpoint("10.64.1." + i, "", List.of()))
                .toList();
        ZoneNames names = ZoneNames.of(List.of(new ServiceNames("team", "db", List.of(), "", List.of(), endpoints)));
        return new Authority("eu-1", address -> true, "192.0.2.1")
                .answer(names, NAME, Type.A, 0)
                .orElseThrow();
    }
}
