// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** An HTTP response. The names of the headers are lowercase, and the content has one character per byte. */
record Response(int status, Map<String, String> headers, String content) {
    /** A connection that was closed without a response has the status 0. */
    static Response parse(byte[] wire) {
        if (wire.length == 0) {
            return new Response(0, Map.of(), "");
        }
        String[] message = new String(wire, ISO_8859_1).split("\r\n\r\n", 2);
        Map<String, String> headers = new TreeMap<>();
        message[0]
                .lines()
                .skip(1)
                .map(line -> line.split(": ", 2))
                .forEach(header -> headers.put(header[0].toLowerCase(Locale.ROOT), header[1]));
        return new Response(Integer.parseInt(message[0].substring(9, 12)), headers, message[1]);
    }

    byte[] body() {
        return content.getBytes(ISO_8859_1);
    }

    String text() {
        return new String(body(), UTF_8);
    }

    String header(String name) {
        return headers.get(name);
    }

    String versionId() {
        return header("x-amz-version-id");
    }

    /** The texts of the XML elements with this name. */
    List<String> all(String element) {
        return Pattern.compile("<" + element + ">([^<]*)<")
                .matcher(text())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    String one(String element) {
        return all(element).getFirst();
    }

    /** The status, followed by the code of an error. */
    String outcome() {
        return status >= 400 && !all("Code").isEmpty() ? status + " " + one("Code") : String.valueOf(status);
    }

    String textOrCode() {
        return status >= 400 ? one("Code") : text();
    }

    Response succeeded() {
        assertThat(status).withFailMessage(() -> status + " " + text()).isBetween(200, 299);
        return this;
    }
}
