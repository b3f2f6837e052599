// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.time.Duration;
import net.statemesh.node.probe.ProbeKind;
import org.jspecify.annotations.Nullable;

/** One step that {@link PodPlan} requests for a pod. Actions with the same key never run concurrently. */
sealed interface Action {
    String key();

    /** Stops the replaced sandbox, if any, to release its address, and starts a new one. */
    record CreateSandbox(int attempt, @Nullable String replacedId) implements Action {
        static final String KEY = "sandbox";

        @Override
        public String key() {
            return KEY;
        }
    }

    record StopSandbox(String sandboxId) implements Action {
        @Override
        public String key() {
            return "stop-sandbox:" + sandboxId;
        }
    }

    record RemoveSandbox(String sandboxId) implements Action {
        @Override
        public String key() {
            return "remove-sandbox:" + sandboxId;
        }
    }

    /** Makes the image of a container available as its pull policy says. */
    record EnsureImage(String container) implements Action {
        static String key(String container) {
            return "image:" + container;
        }

        @Override
        public String key() {
            return key(container);
        }
    }

    /** Interrupts a pull that is no longer needed. */
    record CancelPull(String container) implements Action {
        @Override
        public String key() {
            return "cancel:" + container;
        }
    }

    record StartContainer(String container, String sandboxId, int attempt, int restartStep, String imageRef)
            implements Action {
        static String key(String container) {
            return "start:" + container;
        }

        @Override
        public String key() {
            return key(container);
        }
    }

    /**
     * Runs the preStop hook, sends the stop signal, and sends SIGKILL after {@code grace}. Zero grace kills at once,
     * without the hook.
     *
     * @param reason the explanation in the Event
     */
    record StopContainer(String containerId, String container, Duration grace, String reason) implements Action {
        @Override
        public String key() {
            return (grace.isZero() ? "kill:" : "stop:") + containerId;
        }
    }

    record RemoveContainer(String containerId, String container, int attempt) implements Action {
        @Override
        public String key() {
            return "remove:" + containerId;
        }
    }

    record RunProbe(String containerId, String container, ProbeKind kind) implements Action {
        static String key(String containerId, ProbeKind kind) {
            return "probe:" + kind + ":" + containerId;
        }

        @Override
        public String key() {
            return key(containerId, kind);
        }
    }

    /** Removes the remains of a stopped pod from the node, and deletes its API object. */
    record FinishDeletion() implements Action {
        static final String KEY = "finish";

        @Override
        public String key() {
            return KEY;
        }
    }
}
