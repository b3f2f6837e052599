// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import net.statemesh.api.vm.RunnerPod;

/** Shares the guest's serial port over Unix sockets. A TCP port would be reachable by every user of the guest. */
final class SerialConsole {
    private final Scrollback scrollback = new Scrollback();
    private final OutputStream keyboard;

    private SerialConsole(OutputStream keyboard) {
        this.keyboard = keyboard;
    }

    /** Returns the buffer that collects the port's output. */
    static Scrollback serve(Process qemu, PodFiles files) throws IOException {
        SerialConsole console = new SerialConsole(qemu.getOutputStream());
        Sockets.background(() -> {
            try (console.scrollback) {
                qemu.getInputStream().transferTo(console.scrollback);
            }
        });
        Sockets.serve(
                Sockets.listen(files.at(RunnerPod.SCROLLBACK)),
                client -> console.scrollback.copyTo(Channels.newOutputStream(client), 0));
        Sockets.serve(Sockets.listen(files.at(RunnerPod.CONSOLE)), console::attach);
        return console.scrollback;
    }

    private void attach(SocketChannel client) throws IOException {
        Thread output = Sockets.background(() -> {
            long position = 0;
            while (client.isOpen()) {
                scrollback.awaitOutputAfter(position);
                position = scrollback.copyTo(Channels.newOutputStream(client), position);
            }
        });
        try {
            byte[] keys = new byte[1024];
            InputStream input = Channels.newInputStream(client);
            for (int length = input.read(keys); length >= 0; length = input.read(keys)) {
                keyboard.write(keys, 0, length);
                keyboard.flush();
            }
        } finally {
            output.interrupt();
        }
    }
}
