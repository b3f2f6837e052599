// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.List;
import net.statemesh.api.Reason;

/**
 * Why a replica is not ready.
 *
 * @param reason one of {@link Reason}
 * @param message one sentence with the evidence, stable while the problem lasts
 * @param lasting whether waiting will not fix it
 * @param logLines the container's last output, oldest first
 */
public record Trouble(String reason, String message, boolean lasting, List<String> logLines) {
    Trouble(String reason, String message, boolean lasting) {
        this(reason, message, lasting, List.of());
    }

    boolean isInterruptedPull() {
        return reason.equals(Reason.IMAGE_PULL_INTERRUPTED);
    }

    Trouble withMessage(String other) {
        return new Trouble(reason, other, lasting, logLines);
    }
}
