// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The runtime's status of one container.
 *
 * @param attempt counts the containers with this name, from 0
 * @param startedAt {@link Instant#EPOCH} until it starts
 * @param finishedAt {@link Instant#EPOCH} until it exits
 * @param reason the runtime's exit reason, for example {@code OOMKilled}
 * @param imageRef the digest or ID of its image
 */
public record ContainerView(
        String id,
        String sandboxId,
        String name,
        int attempt,
        State state,
        Instant createdAt,
        Instant startedAt,
        Instant finishedAt,
        int exitCode,
        String reason,
        String message,
        String image,
        String imageRef,
        Map<String, String> annotations) {

    public enum State {
        CREATED,
        RUNNING,
        EXITED,
        UNKNOWN
    }

    public boolean running() {
        return state == State.RUNNING;
    }

    public boolean exited() {
        return state == State.EXITED;
    }

    public ContainerView withMessage(String words) {
        return new ContainerView(
                id,
                sandboxId,
                name,
                attempt,
                state,
                createdAt,
                startedAt,
                finishedAt,
                exitCode,
                reason,
                words,
                image,
                imageRef,
                annotations);
    }

    /** Returns how long the process ran, or zero unless it has started and exited. */
    public Duration lifetime() {
        return startedAt.equals(Instant.EPOCH) || finishedAt.isBefore(startedAt)
                ? Duration.ZERO
                : Duration.between(startedAt, finishedAt);
    }
}
