// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.Unpooled;
import java.net.HttpURLConnection;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * An answer that the router gives in a replica's place. It reaches the client the way a replica's does.
 *
 * @param lines of its head, each with its end
 * @param failure what its page is about; null: it has no body
 */
record OwnAnswer(
        int status, String title, String lines, @Nullable Failure failure) {
    static OwnAnswer of(Failure failure) {
        return of(failure, "");
    }

    static OwnAnswer of(Failure failure, String lines) {
        return new OwnAnswer(failure.status(), failure.title(), lines, failure);
    }

    /** @param json whether the client wants JSON rather than HTML */
    void send(Front front, RouterLoop loop, String requestId, boolean json) {
        byte[] body = failure == null ? new byte[0] : ErrorPage.render(failure, requestId, json);
        byte[] text = Ascii.bytes("HTTP/1.1 " + status + " " + title + "\r\n"
                + (failure == null ? "" : ErrorPage.lines(failure, json))
                + (status == HttpURLConnection.HTTP_NO_CONTENT ? "" : "Content-Length: " + body.length + "\r\n")
                + "Server: statemesh\r\nX-Request-Id: " + requestId + "\r\n" + lines + "\r\n");
        ResponseHead head = loop.edits().parse(text, text.length);
        boolean hasBody = head.hasBody(front.isHeadRequest());
        front.responseHead(head, hasBody, hasBody ? body.length : 0);
        if (hasBody) {
            front.responseBody(Unpooled.wrappedBuffer(body));
        }
        front.responseEnd(null);
    }
}
