// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.NodeErrors;

/** Bounded waits for what other processes provide. */
public final class Preconditions {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration MESH_TIMEOUT = Duration.ofSeconds(60);

    private Preconditions() {}

    /** The mesh may start after this process. */
    public static void awaitMeshAddress(Ipv4Range address) {
        if (!holdsWithin(MESH_TIMEOUT, () -> isLocal(address))) {
            throw new StateMeshException(
                    NodeErrors.NETWORK, "no interface has the mesh address " + address + ".", "statemesh mesh status");
        }
    }

    static boolean holdsWithin(Duration timeout, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
                Thread.sleep(POLL_INTERVAL);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isLocal(Ipv4Range address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address.toString())) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
