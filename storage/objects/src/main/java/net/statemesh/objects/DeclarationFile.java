// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.store.Buckets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the declaration in a file, such as a mounted Secret, whenever its content changes. */
final class DeclarationFile {
    private static final Logger LOG = LoggerFactory.getLogger(DeclarationFile.class);

    private final @Nullable Path file;
    private final Buckets buckets;
    private byte @Nullable [] applied;
    private volatile @Nullable String error;

    DeclarationFile(@Nullable Path file, Buckets buckets) {
        this.file = file;
        this.buckets = buckets;
    }

    /**
     * An invalid, unreadable or outdated file leaves the stored declaration in force. An outdated one is not an error.
     */
    void poll() {
        if (file == null) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(Declaration.MAX_SIZE_BYTES + 1);
            if (!Arrays.equals(content, applied)) {
                buckets.declare(Declaration.parse(content));
                applied = content;
            }
            error = null;
        } catch (IOException e) {
            report("The declaration cannot be read: " + e);
        } catch (IllegalArgumentException e) {
            report(String.valueOf(e.getMessage()));
        }
    }

    private void report(String problem) {
        if (!problem.equals(error)) {
            LOG.warn("{} is not in force. {}", file, problem);
        }
        error = problem;
    }

    @Nullable
    String error() {
        return error;
    }
}
