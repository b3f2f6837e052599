// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import net.statemesh.files.cache.BlockCache;
import net.statemesh.files.cache.TransferLimit;
import net.statemesh.files.cache.Transfers;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.model.Request;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.Pack;

/** Makes buffered pieces durable: first the data, then in one transaction the extents and the size. */
record Committer(ServiceLink link, Blocks blocks, BlockCache cache, Transfers transfers, TransferLimit uploadLimit) {
    /**
     * A commit up to this size travels with its metadata, which saves a request to the bucket. The service packs it
     * into a shared object later.
     */
    private static final int MAX_STAGED_COMMIT_BYTES = 128 << 10;

    /** When an overwrite splits a staged block, each part stores the whole block. Small blocks limit that cost. */
    private static final int STAGED_BLOCK_BYTES = 16 << 10;

    /** Concurrent uploads, for all files together. */
    static final int MAX_UPLOADS = 6;

    private static final int MAX_ATTEMPTS = 3;

    void commit(WriteBuffer buffer, List<Piece> pieces) {
        boolean mayStage = sizeOf(pieces) <= MAX_STAGED_COMMIT_BYTES;
        for (int attempt = 1; ; attempt++) {
            List<Extent> extents = mayStage && attempt == 1 ? stage(pieces) : upload(pieces);
            try {
                link.change(
                        new Request.Write(
                                buffer.inode, extents, 0, buffer.summary().modifiedNanos()),
                        buffer.generation);
                return;
            } catch (ErrnoException e) {
                if (e.errno() != Errno.ENOBUFS && e.errno() != Errno.EAGAIN) {
                    throw e;
                }
                if (attempt == MAX_ATTEMPTS) {
                    throw Errno.EIO.because(e.detail());
                }
            }
        }
    }

    private static long sizeOf(List<Piece> pieces) {
        return pieces.stream().mapToLong(piece -> piece.length).sum();
    }

    private List<Extent> stage(List<Piece> pieces) {
        List<Extent> extents = new ArrayList<>();
        for (Piece piece : pieces) {
            for (int from = 0; from < piece.length; from += STAGED_BLOCK_BYTES) {
                byte[] plain = Arrays.copyOfRange(piece.data, from, Math.min(piece.length, from + STAGED_BLOCK_BYTES));
                extents.add(new Extent(
                        piece.start + from,
                        piece.start + from + plain.length,
                        blocks.sealer().block(plain, plain.length),
                        0));
            }
        }
        return extents;
    }

    private List<Extent> upload(List<Piece> pieces) {
        transfers.prepareCryptography(sizeOf(pieces));
        List<Extent> extents = new ArrayList<>();
        Queue<Future<List<Extent>>> uploads = new ArrayDeque<>();
        for (int from = 0; from < pieces.size(); ) {
            int to = from;
            for (long bytes = 0; to < pieces.size() && bytes < Pack.TARGET_BYTES; to++) {
                bytes += pieces.get(to).length;
            }
            List<Piece> group = pieces.subList(from, to);
            uploads.add(transfers.start(() -> uploadLimit.run(() -> uploadObject(group))));
            if (uploads.size() == MAX_UPLOADS) {
                extents.addAll(transfers.await(uploads.remove()));
            }
            from = to;
        }
        uploads.forEach(upload -> extents.addAll(transfers.await(upload)));
        return extents;
    }

    private List<Extent> uploadObject(List<Piece> pieces) throws IOException {
        List<Block> sealed = pieces.stream()
                .map(piece -> blocks.sealer().block(piece.data, piece.length))
                .toList();
        Pack pack = new Pack();
        sealed.forEach(pack::add);
        List<Block> placed = pack.upload(blocks.store(), ObjectId.create(link.leases.serviceTimeMillis()), false);
        sealed.forEach(
                block -> cache.keep(block.id(), requireNonNull(block.staged()).array()));
        return IntStream.range(0, pieces.size())
                .mapToObj(i -> new Extent(pieces.get(i).start, pieces.get(i).end(), placed.get(i), 0))
                .toList();
    }
}
