// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.Unpooled;
import java.net.HttpURLConnection;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.ResponseHead;
import org.jspecify.annotations.Nullable;

/**
 * A response that the router generates. It passes through the {@link Front} like a replica's.
 *
 * @param lines additional header lines, each terminated by CR LF
 * @param failure the error to render, or null for no body
 */
record LocalResponse(
        int status, String title, String lines, @Nullable Failure failure) {
    static LocalResponse of(Failure failure) {
        return of(failure, "");
    }

    static LocalResponse of(Failure failure, String lines) {
        return new LocalResponse(failure.status(), failure.title(), lines, failure);
    }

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
