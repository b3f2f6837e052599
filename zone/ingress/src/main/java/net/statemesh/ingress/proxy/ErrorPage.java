// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import net.statemesh.ingress.http1.Refusal;

/** Renders the router's own error responses as HTML or JSON. */
final class ErrorPage {
    private static final String HTML_TYPE = "text/html; charset=utf-8";
    private static final String JSON_TYPE = "application/json";

    private static final String ACCEPT = "accept:";

    private ErrorPage() {}

    static boolean wantsJson(String accept) {
        String lower = accept.toLowerCase(Locale.ROOT);
        return lower.contains("json") && !lower.contains("text/html");
    }

    /** Checks the forwarded head. This is done lazily, because most requests need no error page. */
    static boolean wantsJson(ByteBuf head) {
        return head.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> line.regionMatches(true, 0, ACCEPT, 0, ACCEPT.length()))
                .anyMatch(ErrorPage::wantsJson);
    }

    /** Returns the page's header lines, each terminated by CR LF. */
    static String lines(Failure failure, boolean json) {
        return "Content-Type: " + (json ? JSON_TYPE : HTML_TYPE) + "\r\nCache-Control: no-store\r\n"
                + (failure.isTransient() ? "Retry-After: 1\r\n" : "")
                + (failure.status() == Refusal.METHOD_NOT_ALLOWED.status()
                        ? "Allow: " + Refusal.ALLOWED_METHODS + "\r\n"
                        : "");
    }

    static byte[] render(Failure failure, String requestId, boolean json) {
        return (json ? json(failure, requestId) : html(failure, requestId)).getBytes(StandardCharsets.UTF_8);
    }

    private static String html(Failure failure, String requestId) {
        return """
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>%1$d %2$s</title>
            <style>body{font:16px/1.5 system-ui,sans-serif;max-width:36rem;margin:12vh auto;padding:0 1rem;color:#223}
            h1{font-size:1.5rem}small{color:#667}@media(prefers-color-scheme:dark){body{background:#15171c;color:#dde}}</style>
            </head><body><h1>%1$d · %2$s</h1><p>%3$s</p><p>%4$s</p><p><small>%5$s · request %6$s</small></p></body></html>
            """.formatted(
                        failure.status(),
                        escaped(failure.title()),
                        escaped(failure.sentence()),
                        escaped(failure.next()),
                        failure.code(),
                        requestId);
    }

    private static String json(Failure failure, String requestId) {
        return """
            {"code":"%s","status":%d,"title":"%s","message":"%s","next":["%s"],"requestId":"%s"}
            """.formatted(
                        failure.code(),
                        failure.status(),
                        quoted(failure.title()),
                        quoted(failure.sentence()),
                        quoted(failure.next()),
                        requestId);
    }

    private static String quoted(String text) {
        return new String(JsonStringEncoder.getInstance().quoteAsString(text));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
