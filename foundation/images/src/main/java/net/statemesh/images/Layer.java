// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.nio.file.Path;

/** One packed layer, spooled to a file. */
record Layer(Path file, LayerDescriptor descriptor) {
    Digest digest() {
        return descriptor.digest();
    }

    Digest diffId() {
        return descriptor.diffId();
    }

    long sizeBytes() {
        return descriptor.sizeBytes();
    }
}
