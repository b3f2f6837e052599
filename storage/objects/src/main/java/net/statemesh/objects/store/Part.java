// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import net.statemesh.objects.protocol.Checksum;
import org.jspecify.annotations.Nullable;

/** A part of an upload or of a multipart object. The start is its offset after completion, and 0 before. */
public record Part(
        int number,
        long start,
        long size,
        String etag,
        @Nullable Checksum checksum,
        long modifiedMillis) {}
