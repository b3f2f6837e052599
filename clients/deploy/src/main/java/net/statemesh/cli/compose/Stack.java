// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.PortSpec;
import net.statemesh.machine.Json;

/**
 * The translation of a compose project into workloads.
 *
 * @param name distinguishes its objects from those of other compose files in the same project
 * @param workloads in dependency order; unusable if a finding blocks the deploy
 * @param declared the names of all services of the file, including those that are not deployed now
 */
public record Stack(String name, List<Workload> workloads, Set<String> declared, List<Finding> findings) {
    /** The label with the stack's name, on its Applications and Services. Its Secrets and Runs do not have it. */
    public static final String LABEL = ApiGroup.GROUP + "/compose-project";

    /** The label with the name of the workload that an object belongs to. */
    public static final String WORKLOAD_LABEL = ApiGroup.GROUP + "/compose-service";

    private static final int DIGEST_CHARS = 8;

    /** The beginning of a file system's name that its shortening never changes. */
    private static final int UNSHORTENED_CHARS = 16;

    /** Whether the file system has a name that the shared volumes of this stack get. */
    public static boolean namesFileSystem(String stack, String fileSystem) {
        String prefix = Names.label(stack) + "-";
        return fileSystem.startsWith(prefix.substring(0, Math.min(prefix.length(), UNSHORTENED_CHARS)));
    }

    /**
     * Returns the stack with the built images, and with restart nonces for workloads that restart with their
     * dependencies.
     */
    public Stack built(Function<Workload, String> images) {
        Map<String, Workload> done = new LinkedHashMap<>();
        for (Workload each : workloads) {
            Workload built = each.build() == null ? each : each.withImage(images.apply(each));
            if (!each.reach().renewedWith().isEmpty()) {
                List<ApplicationSpec> specs = each.reach().renewedWith().stream()
                        .map(need -> done.getOrDefault(need, each).spec())
                        .toList();
                built = built.withSpec(
                        built.spec().toBuilder().restartNonce(digest(specs)).build());
            }
            done.put(each.name(), built);
        }
        return new Stack(name, List.copyOf(done.values()), declared, findings);
    }

    /** Returns a workload's objects, except Secrets, in write order. The Application is last. */
    public List<ObjectNode> objects(Workload workload) {
        List<ObjectNode> objects = new ArrayList<>();
        workload.reach().names().forEach(host -> objects.add(service(workload, host)));
        objects.add(object(ApiGroup.API_VERSION, "Application", workload.name(), workload)
                .set("spec", Json.tree(workload.spec())));
        return objects;
    }

    /**
     * Returns the Service for one host name. Unless the address is fixed, it is headless, so that the name reaches
     * replicas on every port and, as under Compose, before they are healthy.
     */
    private ObjectNode service(Workload workload, String host) {
        ObjectNode service = object("v1", "Service", host, workload);
        ObjectNode spec = service.putObject("spec");
        spec.putObject("selector").put(Labels.APPLICATION, workload.name());
        if (!workload.reach().fixedAddress()) {
            spec.put("clusterIP", "None").put("publishNotReadyAddresses", true);
            return service;
        }
        for (PortSpec port : workload.spec().containers().getFirst().ports()) {
            spec.withArray("ports")
                    .addObject()
                    .put("name", port.protocol().name().toLowerCase(Locale.ROOT) + "-" + port.port())
                    .put("protocol", port.protocol().name())
                    .put("port", port.port());
        }
        return service;
    }

    private ObjectNode object(String apiVersion, String kind, String objectName, Workload of) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata")
                .put("name", objectName)
                .putObject("labels")
                .put(LABEL, name)
                .put(WORKLOAD_LABEL, of.name());
        return object;
    }

    /** Hashes specs. They contain only the names of Secrets, so the hash reveals no secret value. */
    private static String digest(List<ApplicationSpec> specs) {
        byte[] text = Json.tree(specs).toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(text).toString().substring(0, DIGEST_CHARS);
    }
}
