// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;
import java.util.function.IntPredicate;
import net.statemesh.ingress.http1.FieldName;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.MessageHead;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;

/** Converts HTTP/1 heads to HTTP/2 and HTTP/3 fields (RFC 9113, 8). */
final class StreamHeads {
    private StreamHeads() {}

    /** Whether a header is end-to-end and may be forwarded. */
    static boolean passes(MessageHead head, int field) {
        FieldName name = head.name(field);
        return !name.isHopByHop() && name != FieldName.TRANSFER_ENCODING && !head.isNamedByConnection(field);
    }

    static Http2Headers response(ResponseHead head) {
        return fields(head, field -> passes(head, field)).status(Integer.toString(head.status()));
    }

    static Http2Headers trailers(Fields trailers) {
        return fields(trailers, field -> trailers.name(field) == FieldName.OTHER);
    }

    /** Builds a gRPC call's headers from the forwarded HTTP/1 head, and releases the buffer. */
    static Http2Headers call(ByteBuf forwarded, int maxFields) {
        return request(parsed(forwarded, maxFields)).add("te", "trailers");
    }

    /** Parses a head that the router wrote, and releases the buffer. */
    static RequestHead parsed(ByteBuf forwarded, int maxFields) {
        byte[] bytes = ByteBufUtil.getBytes(forwarded);
        forwarded.release();
        RequestHead head = new RequestHead(maxFields);
        if (head.parse(bytes, 0, bytes.length) <= 0) {
            throw new IllegalStateException("the router has written a head that it does not accept");
        }
        return head;
    }

    static Http2Headers request(RequestHead head) {
        return fields(head, field -> passes(head, field) && head.name(field) != FieldName.HOST)
                .method(head.text(head.start(), head.methodEnd()))
                .scheme("http")
                .authority(head.text(head.hostStart(), head.authorityEnd()))
                .path(head.target(0));
    }

    private static Http2Headers fields(Fields head, IntPredicate passes) {
        Http2Headers fields = new DefaultHttp2Headers(false, head.count() + 1);
        for (int field = 0; field < head.count(); field++) {
            if (passes.test(field)) {
                fields.add(head.nameText(field).toLowerCase(Locale.ROOT), head.valueText(field));
            }
        }
        return fields;
    }
}
