// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.billing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Reason;

/**
 * Why a project is paused. Its pods are deleted, and a ResourceQuota named {@link #quota()} allows no new ones. Each
 * cause has its own quota, so the project runs only when all have ended.
 */
public enum Pause {
    OUT_OF_FUNDS("statemesh-out-of-funds", "is out of funds"),
    SPEND_LIMIT("statemesh-spend-limit", "has reached its spend limit or its wallet's hourly limit"),
    SUSPENDED("statemesh-suspended", "is suspended by the zone's administrator");

    private final String quota;
    private final String cause;

    Pause(String quota, String cause) {
        this.quota = quota;
        this.cause = cause;
    }

    /** Returns the pauses that billing begins and ends. The master handles a suspension. */
    public static List<Pause> ofBilling() {
        return List.of(OUT_OF_FUNDS, SPEND_LIMIT);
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
        return switch (this) {
            case OUT_OF_FUNDS -> Reason.OUT_OF_FUNDS;
            case SPEND_LIMIT -> Reason.SPEND_LIMIT_REACHED;
            case SUSPENDED -> Reason.PROJECT_SUSPENDED;
        };
    }

    public String message() {
        return this == SUSPENDED
                ? "the project " + cause + "; 'statemesh projects list' shows why"
                : "the project is paused because it " + cause + "; 'statemesh bill' shows how to resume it";
    }
}
