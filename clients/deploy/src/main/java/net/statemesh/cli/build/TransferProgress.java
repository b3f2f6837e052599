// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.SentImage;

/** Reports each tenth of a large transfer. One instance serves one transfer, and any thread may call it. */
public final class TransferProgress implements SentImage.Progress {
    private static final long LARGE_BYTES = 64 << 20;
    private static final int PARTS = 10;

    private final DeployListener listener;
    private long reported;

    public TransferProgress(DeployListener listener) {
        this.listener = listener;
    }

    @Override
    public synchronized void done(long bytes, long totalBytes) {
        long part = totalBytes == 0 ? 0 : bytes * PARTS / totalBytes;
        if (totalBytes >= LARGE_BYTES && part > reported) {
            reported = part;
            listener.progress("  " + (bytes >> 20) + " of " + (totalBytes >> 20) + " MiB");
        }
    }
}
