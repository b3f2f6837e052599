// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * Container settings that a Kubernetes pod has no field for: a user given by name, and a stop signal. The master passes
 * them in pod annotations, which StateMesh's node agent reads. A kubelet would ignore them, so the master accepts them
 * only with the embedded API server.
 */
public final class ContainerOverrides {
    private static final String USER = "user." + ApiGroup.GROUP + "/";
    private static final String STOP_SIGNAL = "stop-signal." + ApiGroup.GROUP + "/";

    /** The standard Linux signals, in the order of their numbers (signal(7), x86 and ARM). */
    private static final List<String> SIGNALS = Stream.of(
                    ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN"
                                    + " TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                            .split(" ", -1))
            .map(name -> "SIG" + name)
            .toList();

    private ContainerOverrides() {}

    /** Whether {@code USER[:GROUP]} contains a name, which only the image's own files can turn into a number. */
    public static boolean isNamed(@Nullable String user) {
        return user != null && !user.matches("\\d+(:\\d+)?");
    }

    /**
     * The canonical name of a signal written as {@code SIGINT}, {@code int} or {@code 2}; empty if there is no such
     * signal.
     */
    public static Optional<String> signalName(String written) {
        String upper = written.toUpperCase(Locale.ROOT);
        return SIGNALS.stream()
                .filter(name -> name.equals(upper)
                        || name.equals("SIG" + upper)
                        || upper.equals(Integer.toString(SIGNALS.indexOf(name) + 1)))
                .findFirst();
    }

    /** The annotations for a pod with these containers. */
    public static Map<String, String> annotations(ApplicationSpec spec) {
        Map<String, String> annotations = new TreeMap<>();
        Stream.concat(spec.initContainers().stream(), spec.containers().stream())
                .forEach(container -> {
                    if (container.user() != null && isNamed(container.user())) {
                        annotations.put(USER + container.name(), container.user());
                    }
                    if (container.stopSignal() != null) {
                        annotations.put(STOP_SIGNAL + container.name(), container.stopSignal());
                    }
                });
        return annotations;
    }

    /** The {@code USER[:GROUP]} that replaces the image's user for this container. */
    public static Optional<String> user(Pod pod, String container) {
        return annotation(pod, USER + container);
    }

    /** The number of the signal that replaces the image's stop signal for this container. */
    public static Optional<Integer> stopSignal(Pod pod, String container) {
        return annotation(pod, STOP_SIGNAL + container)
                .flatMap(ContainerOverrides::signalName)
                .map(name -> SIGNALS.indexOf(name) + 1);
    }

    private static Optional<String> annotation(Pod pod, String key) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations()).map(all -> all.get(key));
    }
}
