// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler of a pipeline, whose deadlines are checked by a sweep once a second. That is cheaper than a timer
 * per request. Confined to its event loop. Subclasses join and leave the loop's {@link Roster} themselves.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive handles a failed write or close
abstract class SweptHandler extends ChannelInboundHandlerAdapter {
    private static final int NOT_LISTED = -1;
    private static final Logger LOG = LoggerFactory.getLogger(SweptHandler.class);

    private int slot = NOT_LISTED;
    private boolean isFlushDue;
    private @Nullable ChannelHandlerContext context;

    /**
     * Checks the deadlines. {@code tick} counts the sweeps since the router started. A tick repeats when a node dies or
     * the router stops.
     */
    abstract void sweep(int tick);

    /** Stores the context here, because a connect promise completes before channelActive. */
    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** Closes silently. Typical causes are a reset, invalid TLS, or a client that distrusts the certificate. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
    }

    final ChannelHandlerContext context() {
        return Objects.requireNonNull(context, "in a pipeline");
    }

    /** Writes without allocating a promise, on channels that allow it. */
    final void writeLean(Object message) {
        context().write(message, context().voidPromise());
    }

    final void flushChannel() {
        isFlushDue = false;
        context().flush();
    }

    final void markFlushDue() {
        isFlushDue = true;
    }

    final void flushIfDue() {
        if (isFlushDue) {
            flushChannel();
        }
    }

    final void writeAndFlush(Object message) {
        context().writeAndFlush(message);
    }

    /** Closing discards unflushed writes, so a {@link DeferredFlushes deferred flush} happens first. */
    final void closeChannel() {
        flushIfDue();
        context().close();
    }

    /** The swept handlers of one loop. It may be modified during a sweep. */
    static final class Roster {
        private static final int INITIAL_SLOTS = 64;

        private @Nullable SweptHandler[] members = new SweptHandler[INITIAL_SLOTS];
        private int size;

        void add(SweptHandler member) {
            if (member.slot != NOT_LISTED) {
                return;
            }
            if (size == members.length) {
                members = Arrays.copyOf(members, size * 2);
            }
            member.slot = size;
            members[size++] = member;
        }

        void remove(SweptHandler member) {
            if (member.slot == NOT_LISTED) {
                return;
            }
            SweptHandler last = Objects.requireNonNull(members[--size], "slots below size are taken");
            members[member.slot] = last;
            last.slot = member.slot;
            members[size] = null;
            member.slot = NOT_LISTED;
        }

        /** Iterates backwards, so that a removed member is replaced by one that was already swept. */
        void sweep(int tick) {
            for (int i = size - 1; i >= 0; i--) {
                SweptHandler member = i < size ? members[i] : null;
                if (member != null) {
                    sweep(member, tick);
                }
            }
        }

        /** Closes a handler that throws, so that the others are still swept. */
        private static void sweep(SweptHandler member, int tick) {
            try {
                member.sweep(tick);
            } catch (RuntimeException e) {
                LOG.error("event=sweep-failed handler={}", member.getClass().getSimpleName(), e);
                member.closeChannel();
            }
        }

        int size() {
            return size;
        }
    }
}
