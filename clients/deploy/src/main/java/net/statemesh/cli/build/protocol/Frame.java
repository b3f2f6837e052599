// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.protocol;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import net.statemesh.machine.Json;

/**
 * One message on a {@link BuildChannel}.
 *
 * @param connection the number of a relayed connection, or else 0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Frame(Type type, int connection, byte[] content) {
    /** The ordinals are on the wire, so new types go last. */
    public enum Type {
        /** Both directions: the sender is alive. */
        PING,
        /** To the pod, first: a {@link BuildOrder}. */
        ORDER,
        /** To the pod: a part of the gzipped source archive. An empty one ends it. */
        SOURCE,
        /** From the pod: a registry scope. To the pod: a token for it, or nothing if it is denied. */
        TOKEN,
        /** From the pod: open a connection to the registry. */
        CONNECT,
        /** Both directions: bytes of such a connection. An empty one closes it. */
        DATA,
        /** From the pod: a line of progress. */
        PROGRESS,
        /** From the pod: a completed step. */
        DONE,
        /** From the pod: a line that a build step has printed. */
        OUTPUT,
        /** From the pod, last: the built image. */
        RESULT,
        /** From the pod, last: a {@link BuildFailure}. */
        FAILURE
    }

    public static Frame text(Type type, String text) {
        return new Frame(type, 0, text.getBytes(StandardCharsets.UTF_8));
    }

    public static Frame json(Type type, Object value) {
        return text(type, Json.tree(value).toString());
    }

    public String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    public <T> T json(Class<T> as) throws IOException {
        T value = Json.tolerant().readValue(content, as);
        if (value == null) {
            throw new IOException("a message of type " + type + " is empty");
        }
        return value;
    }
}
