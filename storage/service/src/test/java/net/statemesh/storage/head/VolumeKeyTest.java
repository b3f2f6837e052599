// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import org.junit.jupiter.api.Test;

class VolumeKeyTest {
    private static final int BLOCK_BYTES = Geometry.STANDARD.blockBytes();

    @Test
    void blocksFromTheMiddleOfADirectBufferDecryptAfterTheBufferIsReused() {
        VolumeKey key = new VolumeKey("01".repeat(32));
        byte[] request = new byte[4 * BLOCK_BYTES];
        new Random(1).nextBytes(request);
        ByteBuffer buffer = ByteBuffer.allocateDirect(request.length).put(request);

        Blocks blocks = key.seal(9, buffer, 80, 3);
        buffer.put(0, new byte[request.length]);

        byte[] clear = new byte[3 * BLOCK_BYTES];
        assertThat(blocks.isIntact()).isTrue();
        assertThat(key.open(9, blocks, clear, 0)).isTrue();
        assertThat(clear).isEqualTo(Arrays.copyOfRange(request, 80, 80 + clear.length));
    }
}
