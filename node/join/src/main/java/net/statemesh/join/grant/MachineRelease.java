// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;

/** What a machine runs, and the state of its upgrade. A version is empty if it is unknown or does not apply. Pure. */
public record MachineRelease(String name, Role role, Versions versions, State state, String message, Attempt attempt) {
    public enum Role {
        CONTROL,
        NODE,
        EDGE
    }

    public enum State {
        IDLE,
        /** It cannot upgrade itself, and has changed nothing. */
        BLOCKED,
        UPGRADING,
        FAILED
    }

    public record Versions(String release, String kubernetes, String etcd) {
        public static final Versions UNKNOWN = new Versions("", "", "");

        @Override
        public String toString() {
            return "StateMesh " + release + ", Kubernetes " + kubernetes + ", etcd " + etcd;
        }
    }

    /** The machine's latest turn, and how many it has had for the same target. */
    public record Attempt(Versions target, int count, Instant deadline) {}

    public static MachineRelease unknown(String name, Role role) {
        return new MachineRelease(
                name, role, Versions.UNKNOWN, State.IDLE, "", new Attempt(Versions.UNKNOWN, 0, Instant.EPOCH));
    }

    public MachineRelease running(Versions next) {
        return new MachineRelease(name, role, next, state, message, attempt);
    }

    public MachineRelease in(State next, String reason) {
        return new MachineRelease(name, role, versions, next, reason, attempt);
    }

    /** An unfinished upgrade is the more important fact, so it stays. */
    public MachineRelease blocked(String reason) {
        return isUnfinished() ? this : in(State.BLOCKED, reason);
    }

    public MachineRelease starting(Versions target, Instant deadline) {
        return new MachineRelease(
                name, role, versions, State.UPGRADING, "", new Attempt(target, attempts(target) + 1, deadline));
    }

    public int attempts(Versions target) {
        return attempt.target().equals(target) ? attempt.count() : 0;
    }

    /** An upgrade that has missed its deadline has failed. */
    public MachineRelease at(Instant now) {
        return state == State.UPGRADING && !now.isBefore(attempt.deadline())
                ? in(State.FAILED, "it did not finish in time.")
                : this;
    }

    @JsonIgnore
    public boolean isUnfinished() {
        return state == State.UPGRADING || state == State.FAILED;
    }
}
