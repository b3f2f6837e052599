// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.ContainerConfig;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import org.jspecify.annotations.Nullable;

/**
 * The agent's interface to a container runtime. Implementations must be thread-safe. Calls block and have deadlines.
 * Failures are a {@link net.statemesh.api.error.StateMeshException} with the runtime's message.
 */
public interface ContainerRuntime {
    RuntimeVersion version();

    /** Returns why the runtime cannot run pods, or empty if it is ready. */
    Optional<String> notReady();

    /** Returns a summary of each pod by UID. It takes two calls, regardless of the number of pods. */
    Map<String, PodGlance> list();

    /** Returns the full state of one pod, which is empty for an unknown UID. The read is not atomic. */
    PodView observe(String podUid);

    /** Creates and starts a sandbox, and returns its ID. */
    String runSandbox(PodSandboxConfig config);

    /** Returns a sandbox's veth pair, or empty if it has none. */
    Optional<SandboxLink> link(String sandboxId);

    /** Returns the veth pairs of all ready sandboxes by pod UID. */
    Map<String, SandboxLink> links();

    /** Returns the IDs of all sandboxes, in any state. */
    Set<String> sandboxes();

    /** Stops a sandbox and releases its address. It is idempotent. */
    void stopSandbox(String sandboxId);

    void removeSandbox(String sandboxId);

    /** Creates a container without starting it, and returns its ID. */
    String createContainer(String sandboxId, ContainerConfig config, PodSandboxConfig sandbox);

    void startContainer(String containerId);

    /**
     * Sends the image's stop signal, then SIGKILL after {@code grace}, and returns when the container has exited. A
     * grace below one second kills at once.
     */
    void stopContainer(String containerId, Duration grace);

    /**
     * Like {@link #stopContainer}, with this signal first. A runtime that cannot choose the signal sends the image's.
     */
    default void stopContainerWithSignal(String containerId, int signal, Duration grace) {
        stopContainer(containerId, grace);
    }

    void removeContainer(String containerId);

    /** Tells the runtime that the log file was moved away. */
    void reopenLog(String containerId);

    ExecResult exec(String containerId, List<String> command, Duration timeout);

    /** Returns the streaming server's URL for one session; see the CRI {@code Exec} call. */
    String execUrl(String containerId, List<String> command, Streams streams);

    String attachUrl(String containerId, Streams streams);

    String portForwardUrl(String sandboxId, List<Integer> ports);

    /** Returns the image if it is on this node. */
    Optional<ImageView> image(String reference);

    /** Pulls an image and returns the reference that containers use. */
    String pull(String reference, @Nullable AuthConfig credentials, PodSandboxConfig sandbox);

    List<ImageView> images();

    void removeImage(String imageId);

    /** Returns the pause image, if the runtime reports it. */
    Optional<String> sandboxImage();

    /** Returns the image references of all containers, including stopped ones. */
    Set<String> imagesInUse();

    /** Returns the size of each container's writable layer by container ID. */
    Map<String, Long> writableBytes();

    /** Mount points of the file systems that hold images. */
    List<String> imageFileSystems();

    /** The streams that an interactive session uses. */
    record Streams(boolean stdin, boolean stdout, boolean stderr, boolean tty) {}

    record ExecResult(int exitCode, String output) {}

    record RuntimeVersion(String name, String version) {}
}
