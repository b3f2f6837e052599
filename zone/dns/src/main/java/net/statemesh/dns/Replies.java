// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import java.util.List;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** Builds and encodes DNS response messages. It does not validate queries. */
public final class Replies {
    /** Larger datagrams are fragmented, and then lost, on some paths. */
    public static final int MAX_DATAGRAM_BYTES = 1232;

    private static final int MIN_DATAGRAM_BYTES = 512;

    private Replies() {}

    /** Returns a response without records. */
    public static Message of(Message query, int code) {
        Message reply = new Message(query.getHeader().getID());
        Header header = reply.getHeader();
        header.setOpcode(query.getHeader().getOpcode());
        header.setRcode(code);
        header.setFlag(Flags.QR);
        header.setFlag(Flags.RA);
        if (query.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        if (query.getQuestion() != null) {
            reply.addRecord(query.getQuestion(), Section.QUESTION);
        }
        if (query.getOPT() != null) {
            reply.addRecord(new OPTRecord(MAX_DATAGRAM_BYTES, 0, 0), Section.ADDITIONAL);
        }
        return reply;
    }

    /** Returns an authoritative response. */
    public static Message of(Message query, Answer answer) {
        Message reply = of(query, answer.code());
        reply.getHeader().setFlag(Flags.AA);
        answer.records().forEach(record -> reply.addRecord(record, Section.ANSWER));
        answer.additional().forEach(record -> reply.addRecord(record, Section.ADDITIONAL));
        if (answer.records().isEmpty()) {
            reply.addRecord(answer.soa(), Section.AUTHORITY);
        }
        return reply;
    }

    /** Returns the size limit of a UDP response to the query. */
    public static int maxDatagramBytes(Message query) {
        OPTRecord edns = query.getOPT();
        return edns == null
                ? MIN_DATAGRAM_BYTES
                : Math.clamp(edns.getPayloadSize(), MIN_DATAGRAM_BYTES, MAX_DATAGRAM_BYTES);
    }

    /**
     * Encodes a response in at most {@code maxBytes}. A truncated response has the TC flag and keeps as many answer
     * records as fit, because older resolvers (musl before 1.2.4) never retry over TCP.
     */
    public static byte[] wire(Message reply, int maxBytes) {
        byte[] whole = reply.toWire();
        if (whole.length <= maxBytes) {
            return whole;
        }
        List<Record> records = reply.getSection(Section.ANSWER);
        int fits = 0;
        int tooMany = records.size() + 1;
        while (tooMany - fits > 1) {
            int middle = (fits + tooMany) / 2;
            if (truncated(reply, records, middle).toWire().length <= maxBytes) {
                fits = middle;
            } else {
                tooMany = middle;
            }
        }
        return truncated(reply, records, fits).toWire();
    }

    private static Message truncated(Message reply, List<Record> records, int count) {
        Message shorter = new Message(reply.getHeader().getID());
        copyFlags(reply.getHeader(), shorter.getHeader());
        shorter.getHeader().setFlag(Flags.TC);
        if (reply.getQuestion() != null) {
            shorter.addRecord(reply.getQuestion(), Section.QUESTION);
        }
        records.subList(0, count).forEach(record -> shorter.addRecord(record, Section.ANSWER));
        OPTRecord edns = reply.getOPT();
        if (edns != null) {
            shorter.addRecord(edns, Section.ADDITIONAL);
        }
        return shorter;
    }

    private static void copyFlags(Header from, Header to) {
        to.setOpcode(from.getOpcode());
        to.setRcode(from.getRcode());
        for (int flag : List.of((int) Flags.QR, (int) Flags.AA, (int) Flags.RD, (int) Flags.RA)) {
            if (from.getFlag(flag)) {
                to.setFlag(flag);
            }
        }
    }
}
