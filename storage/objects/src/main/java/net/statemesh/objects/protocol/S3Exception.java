// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

/** A refusal that the client receives as an S3 error document. It is an expected result, so it has no stack trace. */
public final class S3Exception extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final S3Error error;

    S3Exception(S3Error error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    public S3Error error() {
        return error;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
