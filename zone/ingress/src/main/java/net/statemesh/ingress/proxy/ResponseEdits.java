// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.function.IntPredicate;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.ResponseHead;

/** Builds modified response heads for one event loop. Each result is valid until the next call. */
final class ResponseEdits {
    /** Space for headers added by rules and the router. */
    private static final int EXTRA_BYTES = 4 * RuleValidation.MAX_HEADER_CHARS;

    private static final int EXTRA_FIELDS = 2 * RouteRules.MAX_ITEMS;

    private final ResponseHead edited;
    private final int sizeBytes;
    private byte[] spare = new byte[0];
    private byte[] last = new byte[0];

    ResponseEdits(Limits limits) {
        edited = new ResponseHead(limits.maxHeaders() + EXTRA_FIELDS);
        sizeBytes = 2 * limits.maxHeadBytes() + EXTRA_BYTES;
    }

    int maxBytes() {
        return sizeBytes;
    }

    /** Removes the headers that match {@code drops} and appends {@code lines}, each terminated by CR LF. */
    ResponseHead edit(ResponseHead head, IntPredicate drops, String lines) {
        // Alternate buffers, because the input may be the previous result.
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
