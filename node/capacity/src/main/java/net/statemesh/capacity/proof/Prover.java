// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** The program in a challenge pod. It serves connections that present its token, until the pod is deleted. */
public final class Prover {
    static final String TOKEN_VARIABLE = "STATEMESH_PROVER_TOKEN";

    private static final int MAX_CONNECTIONS = 64;
    private static final int GREETING_MILLIS = 10_000;

    private final byte[] greeting;
    private final ProverSession.Stores stores;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    Prover(String token, ProverSession.Stores stores) {
        greeting = Wire.greeting(token);
        this.stores = stores;
    }

    /** Listens on {@link ProverPod#PORT}, and stores data in the temporary folder. */
    public static void main(String[] arguments) throws IOException {
        String token = Objects.requireNonNull(System.getenv(TOKEN_VARIABLE), TOKEN_VARIABLE + " is not set");
        Path scratch = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            // On a node with less memory than it claims, the kernel must kill the prover and not a customer's pod.
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        } catch (IOException e) {
            System.err.println("The prover could not raise its OOM score: " + e);
        }
        try (ServerSocket listener = new ServerSocket(ProverPod.PORT)) {
            new Prover(token, medium -> medium == Medium.MEMORY ? new MemoryStore() : DiskStore.onNode(scratch))
                    .serve(listener);
        }
    }

    void serve(ServerSocket listener) throws IOException {
        while (!listener.isClosed()) {
            connections.acquireUninterruptibly();
            Socket socket = listener.accept();
            Thread.ofPlatform().daemon().start(() -> respond(socket));
        }
    }

    private void respond(Socket socket) {
        try (socket;
                Wire wire = new Wire(socket);
                ProverSession session = new ProverSession(wire, stores)) {
            socket.setSoTimeout(GREETING_MILLIS);
            if (MessageDigest.isEqual(greeting, wire.read(greeting.length))) {
                // A prover waits for as long as the slowest related prover takes.
                socket.setSoTimeout(0);
                session.run();
            }
        } catch (IOException e) {
            System.err.println("A connection ended early: " + e);
        } finally {
            connections.release();
        }
    }
}
