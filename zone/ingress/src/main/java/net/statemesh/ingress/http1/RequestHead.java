// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.http1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * The request line and headers (RFC 9112, 3). Parsing validates the syntax, framing and host, and rejects CONNECT and
 * TRACE. It neither decodes nor normalizes the path. An event loop reuses one instance, whose offsets into the caller's
 * array are valid until the next parse.
 */
public final class RequestHead extends MessageHead {
    private static final long HTTP_1_1 = ControlScan.word(Ascii.bytes("HTTP/1.1"), 0);
    private static final long HTTP_1_0 = ControlScan.word(Ascii.bytes("HTTP/1.0"), 0);
    private static final int MAX_METHOD_BYTES = 32;
    private static final byte[] WEBSOCKET = Ascii.bytes("websocket");
    private static final byte[] CONTINUE = Ascii.bytes("100-continue");
    private static final byte[] HEX = Ascii.bytes("0123456789ABCDEF");

    private int start;
    private int methodEnd;
    private int targetEnd;
    private int pathStart;
    private int hostStart;
    private int hostEnd;
    private int authorityEnd;
    private int requestLineEnd;
    private int portStart;
    private boolean upgrade;
    private boolean expectsContinue;
    private boolean hasNonAscii;
    private boolean hasNoPath;
    private int accept;
    private int requestId;

    public RequestHead(int maxFields) {
        super(maxFields);
    }

    /** Returns the index after the parsed head, {@link #INCOMPLETE} or {@link #REFUSED}. */
    public int parse(byte[] source, int from, int to) {
        bytes = source;
        start = from;
        // Skip one empty line, which old clients send after a body (RFC 9112, 2.2).
        if (from < to && source[from] == '\r') {
            if (from + 1 == to) {
                return INCOMPLETE;
            }
            if (source[from + 1] != '\n') {
                return refuse(Refusal.BARE_CARRIAGE_RETURN);
            }
            start += 2;
        }
        int line = parseRequestLine(to);
        if (line <= 0) {
            return line;
        }
        requestLineEnd = line;
        int end = parseFields(source, line, to);
        return end <= 0 || (readFraming() && readFields() && locateHost()) ? end : REFUSED;
    }

    private int parseRequestLine(int to) {
        int at = start;
        while (at < to && Ascii.isToken(bytes[at]) && at - start <= MAX_METHOD_BYTES) {
            at++;
        }
        if (at == to) {
            return INCOMPLETE;
        }
        methodEnd = at;
        if (bytes[at] != ' ' || at == start) {
            return refuse(Refusal.BAD_START_LINE);
        }
        at++;
        int all = 0;
        while (at < to && !(bytes[at] >= 0 && bytes[at] <= ' ') && bytes[at] != 0x7f) {
            all |= bytes[at++];
        }
        hasNonAscii = all < 0;
        if (at == to) {
            return INCOMPLETE;
        }
        targetEnd = at;
        if (bytes[at] != ' ') {
            return refuse(bytes[at] == '\n' ? Refusal.BARE_LINE_FEED : Refusal.BAD_START_LINE);
        }
        return parseVersion(at + 1, to);
    }

    private int parseVersion(int at, int to) {
        if (to - at < Long.BYTES + 2) {
            return INCOMPLETE;
        }
        long version = ControlScan.word(bytes, at);
        http10 = version == HTTP_1_0;
        if (version != HTTP_1_1 && !http10) {
            return refuse(
                    bytes[at] == 'H' && bytes[at + 4] == '/' ? Refusal.VERSION_NOT_SUPPORTED : Refusal.BAD_START_LINE);
        }
        at += Long.BYTES;
        if (bytes[at] != '\r') {
            return refuse(bytes[at] == '\n' ? Refusal.BARE_LINE_FEED : Refusal.BAD_START_LINE);
        }
        if (bytes[at + 1] != '\n') {
            return refuse(Refusal.BARE_CARRIAGE_RETURN);
        }
        return locateTarget() ? at + 2 : REFUSED;
    }

    private boolean locateTarget() {
        int target = methodEnd + 1;
        hostStart = hostEnd = authorityEnd = 0;
        pathStart = target;
        hasNoPath = false;
        if (is("CONNECT") || is("TRACE")) {
            refuse(Refusal.METHOD_NOT_ALLOWED);
            return false;
        }
        if (bytes[target] == '/' || (bytes[target] == '*' && targetEnd == target + 1 && is("OPTIONS"))) {
            return true;
        }
        int scheme = schemeLength(target);
        int at = target + scheme;
        while (at < targetEnd && bytes[at] != '/' && bytes[at] != '?' && bytes[at] != '#') {
            at++;
        }
        if (scheme == 0 || (at < targetEnd && bytes[at] == '#')) {
            refuse(Refusal.BAD_TARGET);
            return false;
        }
        hasNoPath = at == targetEnd || bytes[at] == '?';
        // An empty path means "/" (RFC 9110, 4.2.3), so point at the scheme's last slash.
        pathStart = hasNoPath ? target + scheme - 1 : at;
        return readAuthority(target + scheme, at);
    }

    private int schemeLength(int target) {
        for (String scheme : new String[] {"http://", "https://"}) {
            int end = target + scheme.length();
            if (end < targetEnd && Ascii.equalsIgnoreCase(bytes, target, end, Ascii.bytes(scheme))) {
                return scheme.length();
            }
        }
        return 0;
    }

    private boolean readFields() {
        upgrade = false;
        expectsContinue = false;
        accept = -1;
        requestId = -1;
        boolean websocket = false;
        int hosts = 0;
        for (int field = 0; field < count(); field++) {
            switch (name(field)) {
                case HOST -> {
                    hosts++;
                    // the authority of an absolute URL wins (RFC 9112, 3.2.2)
                    if (!isAbsolute() && !readAuthority(valueStart(field), valueEnd(field))) {
                        return false;
                    }
                }
                case UPGRADE -> websocket |= valueIs(field, WEBSOCKET);
                case EXPECT -> expectsContinue |= !http10 && valueIs(field, CONTINUE);
                case ACCEPT -> accept = field;
                case X_REQUEST_ID -> requestId = field;
                default -> {}
            }
        }
        if (hosts > 1 || (hosts == 0 && !http10)) {
            refuse(Refusal.BAD_HOST);
            return false;
        }
        upgrade = websocket && hasUpgradeOption() && !http10 && is("GET") && !hasBody();
        return true;
    }

    private boolean locateHost() {
        if (hostEnd == hostStart) {
            refuse(Refusal.BAD_HOST);
            return false;
        }
        return true;
    }

    /** Splits {@code host[:port]}; a trailing dot of the host is left out. */
    private boolean readAuthority(int from, int to) {
        int at = from;
        if (at < to && bytes[at] == '[') {
            while (at < to && bytes[at] != ']') {
                at++;
            }
            at = Math.min(at + 1, to);
        } else {
            while (at < to && Ascii.isHost(bytes[at])) {
                at++;
            }
        }
        hostStart = from;
        hostEnd = at > from && bytes[at - 1] == '.' ? at - 1 : at;
        authorityEnd = to;
        portStart = to;
        int port = at;
        if (port < to && bytes[port] == ':') {
            portStart = ++port;
            while (port < to && Ascii.isDigit(bytes[port])) {
                port++;
            }
        }
        if (port != to || hostEnd == hostStart) {
            refuse(Refusal.BAD_HOST);
            return false;
        }
        return true;
    }

    private boolean valueIs(int field, byte[] expected) {
        return Ascii.equalsIgnoreCase(bytes, valueStart(field), valueEnd(field), expected);
    }

    /** Whether the method is the given one; methods are case-sensitive. */
    public boolean is(String method) {
        if (methodEnd - start != method.length()) {
            return false;
        }
        for (int i = 0; i < method.length(); i++) {
            if (bytes[start + i] != method.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the method is idempotent (RFC 9110, 9.2.2). */
    public boolean isIdempotent() {
        return is("GET") || is("HEAD") || is("PUT") || is("DELETE") || is("OPTIONS");
    }

    public boolean hasBody() {
        return isChunked() || contentLength() > 0;
    }

    /** Whether this is a WebSocket handshake. Other upgrades are not forwarded. */
    public boolean isUpgrade() {
        return upgrade;
    }

    public int start() {
        return start;
    }

    public int methodEnd() {
        return methodEnd;
    }

    /** Whether the client waits for 100 Continue before it sends the body (RFC 9110, 10.1.1). */
    public boolean expectsContinue() {
        return expectsContinue;
    }

    public int pathStart() {
        return pathStart;
    }

    /** Index after the path, excluding the query. */
    public int pathEnd() {
        if (hasNoPath) {
            return pathStart + 1;
        }
        int at = pathStart;
        while (at < targetEnd && bytes[at] != '?') {
            at++;
        }
        return at;
    }

    /** Writes the path and query, percent-encoding non-ASCII bytes (RFC 3986, 2.1). */
    public void writeTarget(ByteBuf out) {
        int pathEnd = pathEnd();
        write(pathStart, pathEnd, out);
        write(hasNoPath ? authorityEnd : pathEnd, targetEnd, out);
    }

    /** Returns the query including its question mark, or an empty string. */
    public String query() {
        return target(pathEnd() - pathStart);
    }

    /** Returns the output of {@link #writeTarget} without the first {@code skippedBytes} of the path. */
    public String target(int skippedBytes) {
        ByteBuf out = Unpooled.buffer(targetEnd - start);
        int pathEnd = pathEnd();
        write(Math.min(pathStart + skippedBytes, pathEnd), pathEnd, out);
        write(hasNoPath ? authorityEnd : pathEnd, targetEnd, out);
        return out.toString(StandardCharsets.ISO_8859_1);
    }

    private void write(int from, int to, ByteBuf out) {
        if (!hasNonAscii) {
            out.writeBytes(bytes, from, to - from);
            return;
        }
        for (int at = from; at < to; at++) {
            int value = bytes[at];
            if (value < 0) {
                out.writeByte('%').writeByte(HEX[value >> 4 & 0xf]).writeByte(HEX[value & 0xf]);
            } else {
                out.writeByte(value);
            }
        }
    }

    /** Index of the host, whose case is not normalized. */
    public int hostStart() {
        return hostStart;
    }

    public int hostEnd() {
        return hostEnd;
    }

    /** Index after {@code host:port}. */
    public int authorityEnd() {
        return authorityEnd;
    }

    /** Index of the port's digits, or {@link #authorityEnd()}. */
    public int portStart() {
        return portStart;
    }

    private boolean isAbsolute() {
        return pathStart != methodEnd + 1;
    }

    /** Whether the request line and Host header must be rewritten for forwarding. */
    public boolean isWrittenAnew() {
        return hasNonAscii || http10 || isAbsolute();
    }

    /** Index of the first header line. */
    public int requestLineEnd() {
        return requestLineEnd;
    }

    /** Index of the last Accept header, or -1. */
    public int acceptField() {
        return accept;
    }

    /** Index of the last X-Request-Id header, or -1. */
    public int requestIdField() {
        return requestId;
    }
}
