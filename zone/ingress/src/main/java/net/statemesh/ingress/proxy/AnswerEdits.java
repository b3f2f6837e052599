// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.function.IntPredicate;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.ResponseHead;

/** Makes other heads of those of answers, for one event loop; each is valid until the next is made. */
final class AnswerEdits {
    /** What rules and the router add. */
    private static final int ROOM_BYTES = 4 * RuleValidation.MAX_HEADER_CHARS;

    private static final int ROOM_FIELDS = 2 * RouteRules.MAX_ITEMS;

    private final ResponseHead edited;
    private final int sizeBytes;
    private byte[] spare = new byte[0];
    private byte[] last = new byte[0];

    AnswerEdits(Limits limits) {
        edited = new ResponseHead(limits.maxHeaders() + ROOM_FIELDS);
        sizeBytes = 2 * limits.maxHeadBytes() + ROOM_BYTES;
    }

    int maxBytes() {
        return sizeBytes;
    }

    /** Without some lines, and with others, each of which has its end. */
    ResponseHead edit(ResponseHead head, IntPredicate drops, String lines) {
        // the head may be the last one made here
        byte[] out = spare.length == 0 ? new byte[sizeBytes] : spare;
        spare = last;
        last = out;
        int length = copy(head.bytes(), head.start(), head.statusLineEnd(), 0);
        for (int field = 0; field < head.count(); field++) {
            if (!drops.test(field)) {
                length = copy(head.bytes(), head.lineStart(field), head.lineStart(field + 1), length);
            }
        }
        length = copy(Ascii.bytes(lines), 0, lines.length(), length);
        out[length++] = '\r';
        out[length++] = '\n';
        return parse(out, length);
    }

    private int copy(byte[] source, int from, int to, int at) {
        System.arraycopy(source, from, last, at, to - from);
        return at + to - from;
    }

    ResponseHead parse(byte[] head, int length) {
        if (edited.parse(head, 0, length) != length) {
            throw new IllegalStateException("the router has written a head that it does not accept");
        }
        return edited;
    }
}
