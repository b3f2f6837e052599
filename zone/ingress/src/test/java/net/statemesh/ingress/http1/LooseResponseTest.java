// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.http1;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers that other proxies pass on are read as they are meant. */
class LooseResponseTest {
    /** In the table {@code ~} is CR LF, {@code !} a bare LF, {@code ^} a bare CR. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "HTTP/1.1 200 OK!X: 1!Content-Length: 5!!|X: 1~Content-Length: 5~",
                "HTTP/1.1 200 OK~X: 1!Content-Length: 5~!|X: 1~Content-Length: 5~",
                "HTTP/1.1 200 OK~X : 1~Content-Length\t: 5~~|X: 1~Content-Length: 5~",
                "HTTP/1.1 200 OK~X: 1~ and 2~\t3~Content-Length: 5~~|X: 1 and 2 3~Content-Length: 5~",
                "HTTP/1.1 200 OK~X: a^b~Content-Length: 5~~|X: a b~Content-Length: 5~",
                "HTTP/1.1 200 OK~Content-Length: 5~X: 1~Content-Length: 5~~|X: 1~Content-Length: 5~",
                "HTTP/1.1 200 OK~Content-Length: 5, 5~~|Content-Length: 5~"
            })
    void meaningIsClear(String answer, String expected) {
        byte[] bytes = bytes(answer + "hello");
        ResponseHead head = new ResponseHead(16);

        assertThat(head.parse(bytes, 0, bytes.length)).isEqualTo(bytes.length - 5);
        assertThat(head.text(head.statusLineEnd(), head.lineStart(head.count())))
                .isEqualTo(new String(bytes(expected), java.nio.charset.StandardCharsets.ISO_8859_1));
        assertThat(head.contentLength()).isEqualTo(5);
    }

    @Test
    void chunksCountMoreThanALengthAndEndTheConnection() {
        byte[] bytes = bytes("HTTP/1.1 200 OK~Content-Length: 5~Transfer-Encoding: chunked~~");
        ResponseHead head = new ResponseHead(16);

        assertThat(head.parse(bytes, 0, bytes.length)).isEqualTo(bytes.length);
        assertThat(head.isChunked()).isTrue();
        assertThat(head.contentLength()).isEqualTo(MessageHead.NO_LENGTH);
        assertThat(head.isPersistent()).isFalse();
    }

    @Test
    void itIsWaitedForTheEndOfTheHead() {
        byte[] bytes = bytes("HTTP/1.1 200 OK!X: 1!Content-Length: 5!!");
        for (int length = 0; length < bytes.length; length++) {
            assertThat(new ResponseHead(16).parse(bytes, 0, length))
                    .as("after %d bytes", length)
                    .isEqualTo(Fields.INCOMPLETE);
        }
    }

    private static byte[] bytes(String text) {
        return Ascii.bytes(text.replace("~", "\r\n").replace("!", "\n").replace("^", "\r"));
    }
}
