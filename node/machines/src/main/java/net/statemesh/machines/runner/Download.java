// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.HttpCall;
import net.statemesh.machines.VmErrors;
import net.statemesh.machines.input.DiskImage;

/** Downloads an image from inside the pod, so that the project's network policies apply. */
final class Download {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final long REPORT_BYTES = 32 << 20;

    private Download() {}

    /** Follows redirects, except from HTTPS to HTTP or back. */
    static void to(Path file, String url, Consumer<String> log) {
        try (HttpCall call = new HttpCall(new URI(url), TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
            if (call.status() != HttpURLConnection.HTTP_OK) {
                throw failed("the server responded with HTTP " + call.status());
            }
            long totalBytes = call.sizeBytes();
            DiskImage.checkFileSize(totalBytes);
            try (ReadableByteChannel in = Channels.newChannel(call.body(Long.MAX_VALUE));
                    FileChannel out = FileChannel.open(
                            file,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.TRUNCATE_EXISTING)) {
                while (out.transferFrom(in, out.size(), REPORT_BYTES) > 0) {
                    DiskImage.checkFileSize(out.size());
                    log.accept("downloaded " + (out.size() >> 20) + (totalBytes < 0 ? "" : " of " + (totalBytes >> 20))
                            + " MiB");
                }
            }
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            throw failed(
                    e instanceof UnknownHostException
                            ? "the host " + e.getMessage() + " is unknown"
                            // The query may be a credential.
                            : String.valueOf(e.getMessage()).replaceAll("(?s)\\?.*", "?…"));
        }
    }

    private static StateMeshException failed(String cause) {
        return VmErrors.of(VmErrors.IMAGE, "The image cannot be downloaded: " + cause + ".");
    }
}
