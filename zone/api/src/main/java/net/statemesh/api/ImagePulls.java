// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Classifies failed image pulls by their message, because the container runtime reports no other detail. */
public final class ImagePulls {
    /**
     * The errors of Go's network stack, of an overloaded registry, and of the kubelet's rate limit. A refused connection and an unknown host
     * are left out, because they usually mean a mistyped image. Each phrase contains a space, so an image name cannot match.
     */
    private static final List<String> INTERRUPTIONS = List.of(
            "TLS handshake timeout",
            "i/o timeout",
            "connection timed out",
            "timeout awaiting response headers",
            "context deadline exceeded",
            "connection reset by peer",
            "broken pipe",
            "unexpected EOF",
            ": EOF",
            "server misbehaving",
            "500 Internal Server Error",
            "502 Bad Gateway",
            "503 Service Unavailable",
            "504 Gateway Time",
            "pull QPS exceeded");

    private ImagePulls() {}

    /** Returns whether the node's next attempt can succeed although nobody changes anything. */
    public static boolean isInterruption(@Nullable String message) {
        return message != null && INTERRUPTIONS.stream().anyMatch(message::contains);
    }
}
