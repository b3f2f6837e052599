// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;

/**
 * Copies the stored objects of a project that was deployed through the API straight into etcd, as a restore does. The API server needs so much CPU
 * time for each deployment that two CPUs would take most of an hour to fill a large zone. The controllers must be suspended meanwhile, because they
 * would repair a copy of which they have seen only a part.
 */
final class ProjectCopies {
    private static final String UID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String OWN = "/apis/" + ApiGroup.API_VERSION;
    private static final String NETWORKING = "/apis/networking.k8s.io/v1";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String ADDRESSES = "ipaddresses";
    private static final String CORE = "/api/v1";

    /** The first id has five digits in base 36, as all ids do. */
    private static final int FIRST_ID = Integer.parseInt("c0000", Character.MAX_RADIX);

    /** @param prefix of its key in etcd, below {@code /registry} */
    private record Stored(String prefix, String json) {}

    private final KubernetesClient client;
    private final Services services;
    private final SimulatedNodes nodes;
    private final String project = Customers.project(0);
    private final String application = Customers.application(0);
    private final List<Stored> ofProject = new ArrayList<>();
    private final List<Stored> ofApplication = new ArrayList<>();
    private final String id;
    private final Pod pod;
    private final String serviceAddress;
    private final Iterator<String> freeServiceAddresses;

    /** Reads the first project and its first application. */
    ProjectCopies(KubernetesClient client, Services services, SimulatedNodes nodes) throws IOException {
        this.client = client;
        this.services = services;
        this.nodes = nodes;
        pod = client.pods()
                .inNamespace(project)
                .withLabel(Labels.APPLICATION, application)
                .list()
                .getItems()
                .getFirst();
        id = Objects.requireNonNull(pod.getMetadata().getLabels().get(Labels.APPLICATION_ID));
        serviceAddress = client.services()
                .inNamespace(project)
                .withName(application)
                .require()
                .getSpec()
                .getClusterIP();

        String in = "/namespaces/" + project + "/";
        String ofThisProject = "?labelSelector=" + Labels.PROJECT + "%3D" + project;
        read(ofProject, "namespaces", CORE + "/namespaces" + named(project));
        read(ofProject, ApiGroup.GROUP + "/projects", OWN + "/projects" + named(project));
        read(ofProject, "networkpolicies", NETWORKING + in + "networkpolicies");
        read(ofProject, "rolebindings", RBAC + in + "rolebindings");
        read(ofProject, "clusterroles", RBAC + "/clusterroles" + ofThisProject);
        read(ofProject, "clusterrolebindings", RBAC + "/clusterrolebindings" + ofThisProject);
        read(ofProject, "serviceaccounts", CORE + in + "serviceaccounts");
        read(ofProject, "configmaps", CORE + in + "configmaps");

        String labelled = "?labelSelector=" + Labels.APPLICATION + "%3D" + application;
        read(ofApplication, ADDRESSES, NETWORKING + "/ipaddresses" + named(serviceAddress));
        read(ofApplication, "services/specs", CORE + in + "services" + labelled);
        read(ofApplication, "services/endpoints", CORE + in + "endpoints" + labelled);
        read(ofApplication, "endpointslices", "/apis/discovery.k8s.io/v1" + in + "endpointslices" + labelled);
        read(ofApplication, "pods", CORE + in + "pods" + labelled);
        read(ofApplication, ApiGroup.GROUP + "/releases", OWN + in + "releases" + labelled);
        read(
                ofApplication,
                ApiGroup.GROUP + "/histories",
                OWN + in + "histories" + named("application." + application));
        read(ofApplication, ApiGroup.GROUP + "/applications", OWN + in + "applications" + named(application));

        Set<String> taken = client.services().inAnyNamespace().list().getItems().stream()
                .map(service -> service.getSpec().getClusterIP())
                .collect(Collectors.toSet());
        freeServiceAddresses = IntStream.iterate(
                        ZoneAddresses.DEFAULT.apiService().first(), address -> address + 1)
                .mapToObj(address -> new Ipv4Range(address, Integer.SIZE).toString())
                .filter(address -> !taken.contains(address))
                .iterator();
    }

    private static String named(String name) {
        return "?fieldSelector=metadata.name%3D" + name;
    }

    private void read(List<Stored> objects, String prefix, String path) throws IOException {
        JsonNode list = Json.standard().readTree(client.raw(path));
        if (list.path("items").isEmpty()) {
            throw new IOException("there is nothing to copy at " + path);
        }
        for (JsonNode item : list.path("items")) {
            ObjectNode object = ((ObjectNode) item)
                    .put("apiVersion", list.path("apiVersion").asText())
                    .put("kind", list.path("kind").asText().replaceFirst("List$", ""));
            object.withObject("/metadata").remove("resourceVersion");
            objects.add(new Stored(prefix, object.toString()));
        }
    }

    /** Writes the project with this number in one transaction. */
    void copy(int number) {
        StringBuilder requests = new StringBuilder();
        String name = Customers.project(number);
        append(requests, ofProject, name, Map.of(project, name));
        for (int each = 0; each < Customers.APPLICATIONS_PER_PROJECT; each++) {
            int overall = number * Customers.APPLICATIONS_PER_PROJECT + each;
            String copy = Customers.application(each);
            SimulatedNodes.Placement placement =
                    nodes.run(overall, uid(pod.getMetadata().getUid(), name + copy));
            append(
                    requests,
                    ofApplication,
                    name + copy,
                    Map.of(
                            project,
                            name,
                            application,
                            copy,
                            id,
                            Integer.toString(FIRST_ID + overall, Character.MAX_RADIX),
                            pod.getSpec().getNodeName(),
                            placement.node(),
                            pod.getStatus().getPodIP(),
                            placement.address(),
                            serviceAddress,
                            nextServiceAddress()));
        }
        services.etcdTransaction(requests.toString());
    }

    private synchronized String nextServiceAddress() {
        return freeServiceAddresses.next();
    }

    private static void append(StringBuilder requests, List<Stored> objects, String salt, Map<String, String> words) {
        Pattern replaced = Pattern.compile("\\b(?:" + UID + "|"
                + words.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")) + ")\\b");
        for (Stored stored : objects) {
            String json = replaced.matcher(stored.json())
                    .replaceAll(word ->
                            words.containsKey(word.group()) ? words.get(word.group()) : uid(word.group(), salt));
            JsonNode object = withGroupName(parse(json));
            if (stored.prefix().equals(ADDRESSES)) {
                // The API server deletes an old address whose Service it has not seen yet.
                object.withObject("/metadata")
                        .put(
                                "creationTimestamp",
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
            }
            String path = Stream.of("/metadata/namespace", "/metadata/name")
                    .map(field -> object.at(field).asText())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("/"));
            requests.append("put /registry/%s/%s %s\n".formatted(stored.prefix(), path, Json.tree(object.toString())));
        }
    }

    /** The master names a pod group after its labels and its named ports, of which these pods have none. */
    private static JsonNode withGroupName(JsonNode object) {
        if (object.at("/metadata/name").asText().startsWith("pods-")) {
            Map<String, String> labels = new TreeMap<>();
            object.at("/metadata/labels").forEachEntry((key, value) -> labels.put(key, value.asText()));
            object.withObject("/metadata").put("name", "pods-" + uid(labels.toString(), "[]"));
        }
        return object;
    }

    private static String uid(String original, String salt) {
        return UUID.nameUUIDFromBytes((original + salt).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static JsonNode parse(String json) {
        try {
            return Json.standard().readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
