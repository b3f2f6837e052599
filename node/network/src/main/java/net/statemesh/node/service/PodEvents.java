// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import net.statemesh.node.event.EventSink;

/** Sends Events through the current API connection. Without one, no pod is known that an Event could be about. */
final class PodEvents implements EventSink {
    private volatile Optional<EventSink> current = Optional.empty();

    void sendTo(EventSink sink) {
        current = Optional.of(sink);
    }

    @Override
    public void normal(Pod pod, String reason, String message) {
        current.ifPresent(sink -> sink.normal(pod, reason, message));
    }

    @Override
    public void warning(Pod pod, String reason, String message) {
        current.ifPresent(sink -> sink.warning(pod, reason, message));
    }
}
