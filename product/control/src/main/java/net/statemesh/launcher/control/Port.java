// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.net.DatagramSocket;
import net.statemesh.launcher.preflight.Ports;

/** A port on which a component of a control machine listens. */
public record Port(int number, boolean isUdp) {
    public static Port tcp(int number) {
        return new Port(number, false);
    }

    public static Port udp(int number) {
        return new Port(number, true);
    }

    public boolean isFree() {
        if (!isUdp) {
            return Ports.isFree(number);
        }
        try (DatagramSocket _ = new DatagramSocket(number)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return (isUdp ? "UDP" : "TCP") + " port " + number;
    }
}
