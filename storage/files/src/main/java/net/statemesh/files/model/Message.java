// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the service sends to a client.
 *
 * @param id the call that this message belongs to, or for {@link Kind#FOREIGN} the number to acknowledge
 * @param result the inode that a {@link Request.Create} made, or {@link #REPEAT}
 */
public record Message(
        Kind kind,
        long id,
        List<Fact> facts,
        long result,
        @Nullable Errno errno,
        String detail) {
    /** The request has removed as many extents as one transaction may, and must be sent again. */
    public static final long REPEAT = -1;

    public enum Kind {
        RESPONSE,
        /**
         * The effects of the client's own change, whose response follows when the other clients have acknowledged them.
         * With ID 0, it announces any client's unlocks.
         */
        OWN,
        /** The effects of another client's change. */
        FOREIGN
    }

    public static Message of(Kind kind, long id, List<Fact> facts) {
        return new Message(kind, id, facts, 0, null, "");
    }

    public static Message response(long id, List<Fact> facts, long result) {
        return new Message(Kind.RESPONSE, id, facts, result, null, "");
    }

    public static Message failure(long id, ErrnoException failure) {
        return new Message(Kind.RESPONSE, id, List.of(), 0, failure.errno(), failure.detail());
    }

    public Message orThrow() {
        if (errno != null) {
            throw errno.because(detail);
        }
        return this;
    }

    public <T extends Fact> Stream<T> all(Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast);
    }

    public <T extends Fact> T first(Class<T> type) {
        return all(type)
                .findFirst()
                .orElseThrow(() -> Errno.EIO.because("the response has no " + type.getSimpleName()));
    }
}
