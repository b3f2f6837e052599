// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.Native;
import java.lang.reflect.Method;

/**
 * Works around Netty 4.2.22, which removes a socket from epoll when it has no event flags, as after the peer's FIN, and
 * cannot add it back. The first blocked write then closes the connection. Setting EPOLLET, which selects no event,
 * keeps it registered.
 */
final class HalfClosed {
    private static final Method SET_FLAG = setFlag();

    private HalfClosed() {}

    private static Method setFlag() {
        try {
            Method method =
                    EpollSocketChannel.class.getSuperclass().getSuperclass().getDeclaredMethod("setFlag", int.class);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new LinkageError(
                    "this Netty version has no setFlag; check whether it still needs this workaround", e);
        }
    }

    /** Call this when the channel's input shuts down. */
    static void keepWritable(Channel channel) {
        if (channel instanceof EpollSocketChannel) {
            try {
                SET_FLAG.invoke(channel, Native.EPOLLET);
            } catch (ReflectiveOperationException _) {
                var _ = channel.close();
            }
        }
    }
}
