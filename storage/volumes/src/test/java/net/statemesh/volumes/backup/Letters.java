// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.volumes.source.Source;

/** A volume in which each extent repeats one letter. A space is an empty extent. */
record Letters(String text, AtomicInteger reads) implements Source {
    Letters(String text) {
        this(text, new AtomicInteger());
    }

    /** The text of a source. An extent that is not one letter throughout is a question mark. */
    static String of(Source source) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < source.sizeBytes() >> 20; i++) {
            String extent = source.extents().get(i) ? new String(source.read(i), StandardCharsets.US_ASCII) : " ";
            boolean isUniform =
                    extent.equals(" ") || extent.equals(extent.substring(0, 1).repeat(1 << 20));
            text.append(isUniform ? extent.charAt(0) : '?');
        }
        return text.toString();
    }

    @Override
    public long sizeBytes() {
        return (long) text.length() << 20;
    }

    @Override
    public BitSet extents() {
        return IntStream.range(0, text.length())
                .filter(i -> text.charAt(i) != ' ')
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }

    @Override
    public byte[] read(int extent) {
        reads.incrementAndGet();
        return text.substring(extent, extent + 1).repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {}
}
