// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.http1;

/** The reasons for rejecting a malformed or unsupported message, with their HTTP status. */
public enum Refusal {
    BARE_LINE_FEED(400, "a line ends in LF without CR"),
    BARE_CARRIAGE_RETURN(400, "a CR is not followed by LF"),
    CONTROL_CHARACTER(400, "the headers contain a control character"),
    FOLDED_LINE(400, "a header line is folded"),
    BAD_START_LINE(400, "the first line is not METHOD SP target SP HTTP/1.1 (a space in the target is written %20)"),
    BAD_TARGET(400, "the request target is not a path, an absolute URL or *"),
    BAD_FIELD_NAME(400, "a header name is empty, has a space before the colon or a character that names may not have"),
    BAD_HOST(400, "there must be exactly one Host header, a name or an address with an optional port"),
    BAD_CONTENT_LENGTH(400, "Content-Length is repeated or not a decimal number"),
    LENGTH_AND_ENCODING(400, "both Content-Length and Transfer-Encoding are present"),
    BAD_TRANSFER_ENCODING(400, "Transfer-Encoding is not exactly 'chunked'"),
    BAD_CHUNK(400, "a chunk of the body is malformed"),
    BAD_TRAILER(400, "a trailer is malformed or not allowed"),
    METHOD_NOT_ALLOWED(405, "the methods CONNECT and TRACE are not supported"),
    TARGET_TOO_LONG(414, "the request target is too long"),
    TOO_MANY_FIELDS(431, "there are too many headers"),
    HEAD_TOO_LARGE(431, "the headers are too large"),
    VERSION_NOT_SUPPORTED(505, "the version is neither HTTP/1.1 nor HTTP/1.0");

    /** The value of the {@code Allow} header. Other methods, except CONNECT and TRACE, are forwarded too. */
    public static final String ALLOWED_METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS";

    private final int status;
    private final String sentence;

    Refusal(int status, String sentence) {
        this.status = status;
        this.sentence = sentence;
    }

    public int status() {
        return status;
    }

    /** Describes the problem in a clause for error messages. */
    public String sentence() {
        return sentence;
    }
}
