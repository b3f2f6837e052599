// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/** The failure of a file operation. It has no stack trace, because failures such as ENOENT are frequent. */
public final class ErrnoException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Errno errno;
    private final String detail;

    ErrnoException(Errno errno, String detail) {
        super(detail.isEmpty() ? errno.name() : errno + ": " + detail, null, false, false);
        this.errno = errno;
        this.detail = detail;
    }

    public Errno errno() {
        return errno;
    }

    /** Returns the cause for an operator, or an empty string for an ordinary outcome. */
    public String detail() {
        return detail;
    }
}
