// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

/** A failure of the kernel or of libbpf. */
public final class KernelException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public KernelException(String message) {
        super(message);
    }

    public KernelException(String message, Throwable cause) {
        super(message, cause);
    }
}
