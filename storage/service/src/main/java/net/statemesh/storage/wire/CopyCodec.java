// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Geometry;

/**
 * Encodes the replica protocol. Input is untrusted: out-of-range values and truncation cause runtime exceptions.
 * Epochs, checksums and the volume's actual size are not checked.
 */
public final class CopyCodec {
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final int MAX_EXTENT = GEOMETRY.extentsIn(VolumeState.MAX_BYTES);
    private static final int MAX_VIEW = 1 << 30;
    private static final int MAX_TEXT_BYTES = 4_096;
    private static final List<Answer.Plain> PLAIN = List.of(Answer.Plain.values());

    /** Less data is cheaper to copy into the frame than to send as a second buffer. */
    private static final int MIN_UNCOPIED_BYTES = 64 << 10;

    private CopyCodec() {}

    /** Sends the bytes that {@link #write(ByteBuf, Call)} produces, without copying the data of a large write. */
    public static void send(Line line, Call call) {
        if (call.request() instanceof Request.Write(int view, long first, Blocks blocks)
                && blocks.data().length >= MIN_UNCOPIED_BYTES) {
            Request withoutData = new Request.Write(view, first, new Blocks(blocks.seals(), new byte[0]));
            line.send(
                    call.id(),
                    out -> write(out, new Call(call.id(), call.epoch(), call.session(), withoutData)),
                    blocks.data());
        } else {
            line.send(call.id(), out -> write(out, call));
        }
    }

    public static ByteBuf write(ByteBuf out, Call call) {
        out.writeLong(call.epoch()).writeLong(call.session());
        return switch (call.request()) {
            case Request.Probe _ -> out.writeByte('?');
            case Request.Open(String writer) -> text(out.writeByte('O'), writer);
            case Request.Ping(long sentAt) -> out.writeByte('P').writeLong(sentAt);
            case Request.Release _ -> out.writeByte('.');
            case Request.Read(int view, long first, int count) ->
                out.writeByte('R').writeLong(first).writeInt(view).writeInt(count);
            case Request.Write(int view, long first, Blocks blocks) ->
                blocks(out.writeByte('W').writeLong(first).writeInt(view), blocks);
            case Request.Erase(long first, int count) ->
                out.writeByte('E').writeLong(first).writeInt(count);
            case Request.ListDigests(int view, int first, int count) ->
                out.writeByte('L').writeInt(view).writeInt(first).writeInt(count);
            case Request.Adopt(int view, int extent, long digest) ->
                out.writeByte('A').writeInt(view).writeInt(extent).writeLong(digest);
            case Request.Cut(int snapshot) -> out.writeByte('C').writeInt(snapshot);
            case Request.Verify(int first, int count) ->
                out.writeByte('V').writeInt(first).writeInt(count);
            case Request.Keep(List<Integer> snapshots) -> {
                snapshots.forEach(out.writeByte('K').writeInt(snapshots.size())::writeInt);
                yield out;
            }
        };
    }

    public static Call readCall(long id, ByteBuf in) {
        return new Call(id, in.readLong(), in.readLong(), request(in));
    }

    private static Request request(ByteBuf in) {
        return switch (in.readByte()) {
            case '?' -> new Request.Probe();
            case 'O' -> new Request.Open(text(in));
            case 'P' -> new Request.Ping(in.readLong());
            case '.' -> new Request.Release();
            case 'R' -> {
                long first = block(in);
                yield new Request.Read(
                        number(in, 0, MAX_VIEW), first, number(in, 1, GEOMETRY.blocksLeftInExtent(first)));
            }
            case 'W' -> {
                long first = block(in);
                yield new Request.Write(number(in, 0, MAX_VIEW), first, blocks(in, GEOMETRY.blocksLeftInExtent(first)));
            }
            case 'E' -> new Request.Erase(block(in), number(in, 1, Request.MAX_EXTENTS * GEOMETRY.extentBlocks()));
            case 'L' ->
                new Request.ListDigests(
                        number(in, 0, MAX_VIEW), number(in, 0, MAX_EXTENT), number(in, 1, Request.MAX_EXTENTS));
            case 'A' -> new Request.Adopt(number(in, 0, MAX_VIEW), number(in, 0, MAX_EXTENT), in.readLong());
            case 'C' -> new Request.Cut(number(in, 1, MAX_VIEW));
            case 'V' -> new Request.Verify(number(in, 0, MAX_EXTENT), number(in, 1, Request.MAX_EXTENTS));
            case 'K' ->
                new Request.Keep(IntStream.range(0, number(in, 0, CopyStore.MAX_SNAPSHOTS))
                        .mapToObj(_ -> number(in, 1, MAX_VIEW))
                        .toList());
            default -> throw new IllegalArgumentException("no such request");
        };
    }

    public static ByteBuf write(ByteBuf out, Answer answer) {
        return switch (answer) {
            case Answer.Plain plain -> out.writeByte('.').writeInt(PLAIN.indexOf(plain));
            case Answer.Holder(String writer) -> text(out.writeByte('H'), writer);
            case Answer.Opened(long identity) -> out.writeByte('O').writeLong(identity);
            case Answer.Promised(long sentAt) -> out.writeByte('P').writeLong(sentAt);
            case Answer.Data(Blocks blocks) -> blocks(out.writeByte('D'), blocks);
            case Answer.Verified(int next) -> out.writeByte('V').writeInt(next);
            case Answer.Failed(String why) -> text(out.writeByte('F'), why);
            case Answer.Digests(long identity, long[] values) -> {
                Arrays.stream(values)
                        .forEach(out.writeByte('L').writeLong(identity).writeInt(values.length)::writeLong);
                yield out;
            }
        };
    }

    public static Answer readAnswer(ByteBuf in) {
        return switch (in.readByte()) {
            case '.' -> PLAIN.get(number(in, 0, PLAIN.size() - 1));
            case 'H' -> new Answer.Holder(text(in));
            case 'O' -> new Answer.Opened(in.readLong());
            case 'P' -> new Answer.Promised(in.readLong());
            case 'D' -> new Answer.Data(blocks(in, GEOMETRY.extentBlocks()));
            case 'V' -> new Answer.Verified(number(in, 0, MAX_EXTENT));
            case 'F' -> new Answer.Failed(text(in));
            case 'L' ->
                new Answer.Digests(
                        in.readLong(),
                        LongStream.range(0, number(in, 0, Request.MAX_EXTENTS))
                                .map(_ -> in.readLong())
                                .toArray());
            default -> throw new IllegalArgumentException("unknown response type");
        };
    }

    private static ByteBuf blocks(ByteBuf out, Blocks blocks) {
        out.capacity(out.writerIndex() + Integer.BYTES + blocks.seals().length + blocks.data().length);
        return out.writeInt(blocks.count()).writeBytes(blocks.seals()).writeBytes(blocks.data());
    }

    private static Blocks blocks(ByteBuf in, int most) {
        int count = number(in, 1, most);
        byte[] seals = bytes(in, count * Blocks.SEAL_BYTES);
        return in.isReadable() ? new Blocks(seals, bytes(in, count * GEOMETRY.blockBytes())) : Blocks.holes(count);
    }

    private static ByteBuf text(ByteBuf out, String text) {
        return out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuf in) {
        return new String(bytes(in, Math.min(in.readableBytes(), MAX_TEXT_BYTES)), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(ByteBuf in, int length) {
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    private static long block(ByteBuf in) {
        return within(in.readLong(), 0, GEOMETRY.firstBlockOf(MAX_EXTENT) - 1);
    }

    private static int number(ByteBuf in, int least, int most) {
        return (int) within(in.readInt(), least, most);
    }

    private static long within(long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(value + " is not from " + least + " to " + most);
        }
        return value;
    }
}
