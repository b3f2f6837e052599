// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import io.netty.channel.EventLoop;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Reply;
import net.statemesh.block.head.Surroundings;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.disk.Libc;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Line;

/**
 * Gives a primary real sockets and the system clock. The local replica is called without a socket. All calls run on
 * {@code loop}.
 */
record RealSurroundings(Neighbourhood around, EventLoop loop, String volume, SnapshotFlush flush)
        implements Surroundings {
    @Override
    public String node() {
        return around.node();
    }

    @Override
    public long nowMillis() {
        return Libc.bootMillis();
    }

    @Override
    public boolean isFlushedFor(int snapshot) {
        return flush.isDoneFor(snapshot);
    }

    @Override
    public void decide(Command command, Consumer<Optional<VolumeState>> outcome) {
        ask(new Question.Decide(command), outcome);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller retries on timeout
    void ask(Question question, Consumer<Optional<VolumeState>> outcome) {
        around.catalog().ask(question).thenAccept(view -> loop.execute(() -> outcome.accept(view.find(volume))));
    }

    @Override
    public Connection connect(String node, Consumer<Reply> replies, Runnable broken) {
        if (node.equals(node())) {
            return local(replies);
        }
        Line line = around.transport()
                .connect(
                        loop,
                        around.catalog().endpoint(node),
                        volume,
                        (id, body) -> replies.accept(new Reply(id, CopyCodec.readAnswer(body))),
                        broken);
        return new Connection() {
            @Override
            public void send(Call call) {
                CopyCodec.send(line, call);
            }

            @Override
            public void close() {
                line.close();
            }
        };
    }

    private Connection local(Consumer<Reply> replies) {
        BiConsumer<Call, Consumer<Answer>> copy = around.copies().open(node(), volume);
        return new Connection() {
            private boolean isClosed;

            @Override
            public void send(Call call) {
                copy.accept(
                        call,
                        answer -> loop.execute(() -> {
                            if (!isClosed) {
                                replies.accept(new Reply(call.id(), answer));
                            }
                        }));
            }

            @Override
            public void close() {
                isClosed = true;
            }
        };
    }
}
