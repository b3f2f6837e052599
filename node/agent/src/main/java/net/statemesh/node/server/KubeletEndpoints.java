// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.server;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Metrics;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.pod.PodWorkers;
import net.statemesh.node.state.PodPaths;

/**
 * Routes the requests of the kubelet API, concurrently on virtual threads. {@link RequestHandler} has already
 * authenticated the API server, which may access every pod.
 */
public final class KubeletEndpoints {
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";

    private final PodWorkers pods;
    private final LogEndpoint logs;
    private final StreamEndpoint streams;
    private final Supplier<Object> summary;
    private final Metrics metrics;

    /**
     * Creates the endpoints.
     *
     * @param summary measures resource usage for {@code /stats/summary}
     * @param metrics the agent's own metrics
     */
    public KubeletEndpoints(
            PodWorkers pods, PodPaths paths, ContainerRuntime runtime, Supplier<Object> summary, Metrics metrics) {
        this.pods = pods;
        this.logs = new LogEndpoint(pods, paths);
        this.streams = new StreamEndpoint(pods, runtime);
        this.summary = summary;
        this.metrics = metrics;
    }

    void serve(RequestHead head, ResponseWriter response) throws IOException, InterruptedException {
        String first = head.parts().isEmpty() ? "" : head.parts().getFirst();
        try {
            switch (first) {
                case "healthz" -> response.send(200, TEXT, "ok");
                case "pods" -> response.send(200, JSON, podList());
                case "metrics" -> response.send(200, Metrics.TYPE, metrics.text());
                case "stats" -> response.send(200, JSON, Json.text(summary.get()));
                case "containerLogs" -> logs.serve(head, response);
                case "exec", "attach", "portForward" -> streams.serve(first, head, response);
                default -> response.send(404, TEXT, "no such path: " + head.path() + "\n");
            }
        } catch (NotFound e) {
            response.send(404, TEXT, e.getMessage() + "\n");
        } catch (BadRequest e) {
            response.send(400, TEXT, e.getMessage() + "\n");
        } catch (StateMeshException e) {
            response.fail(e.sentence());
        }
    }

    private String podList() {
        List<Pod> all = List.copyOf(pods.all());
        return Json.text(new PodListBuilder().withItems(all).build());
    }

    /** Finds the pod of a path {@code /verb/NAMESPACE/POD[/UID]/CONTAINER} by name, ignoring the UID. */
    static Optional<Pod> pod(PodWorkers pods, RequestHead head) {
        List<String> parts = head.parts();
        return parts.size() < 3 ? Optional.empty() : pods.find(parts.get(1), parts.get(2));
    }

    /** Results in status 404. */
    static final class NotFound extends IOException {
        private static final long serialVersionUID = 1;

        NotFound(String sentence) {
            super(sentence);
        }
    }

    /** Results in status 400. */
    static final class BadRequest extends IOException {
        private static final long serialVersionUID = 1;

        BadRequest(String sentence) {
            super(sentence);
        }
    }
}
