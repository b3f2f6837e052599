// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.Native;
import java.lang.reflect.Method;

/**
 * Netty 4.2.18 takes a socket out of epoll when it waits for nothing on it, as after the other side's FIN, and cannot put it back: the first
 * write that has to wait then closes the connection. A flag that stands for no event keeps it in.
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
            throw new LinkageError("this Netty is another: see whether it still needs this class", e);
        }
    }

    /** When its input has just ended. */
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
