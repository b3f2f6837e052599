// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.billing;

import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Reason;

/**
 * Why billing has paused a project. Billing deletes its pods, and keeps a ResourceQuota named {@link #quota()} that
 * allows no pods or new storage until the pause ends.
 */
public enum Pause {
    OUT_OF_FUNDS("statemesh-out-of-funds", "is out of funds"),
    SPEND_LIMIT("statemesh-spend-limit", "has reached its spend limit or its wallet's hourly limit");

    private final String quota;
    private final String cause;

    Pause(String quota, String cause) {
        this.quota = quota;
        this.cause = cause;
    }

    /** Recognizes the message with which the API server refuses a pod of a paused project. */
    public static Optional<Pause> inRefusal(String message) {
        return Stream.of(values())
                .filter(pause -> message.contains("quota: " + pause.quota))
                .findFirst();
    }

    public String quota() {
        return quota;
    }

    public String reason() {
        return this == OUT_OF_FUNDS ? Reason.OUT_OF_FUNDS : Reason.SPEND_LIMIT_REACHED;
    }

    public String message() {
        return "the project is paused because it " + cause + "; 'statemesh bill' shows how to resume it";
    }
}
