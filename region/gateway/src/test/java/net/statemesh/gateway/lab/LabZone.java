// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.lab;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.api.project.Project;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.GatewayConfig;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.lab.FileGrants;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.state.MeshFolder;

/** A zone as on real machines: control machines with the gateway and a node with the pod network, connected by the mesh. */
public final class LabZone implements AutoCloseable {
    public static final String REGION = "europe";
    public static final String DOMAIN = "example.test";
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    public final String name;
    public final Path folder;
    public final ZoneAddresses addresses;
    public final Machine control;
    public final Machine node;
    public final ZoneEntry entry;
    public final String publicAddress;
    private final LabApi api;
    public final List<Machine> controls = new ArrayList<>();
    public final List<String> publicAddresses = new ArrayList<>();
    private final Map<Integer, String> controlProcesses = new HashMap<>();
    private boolean nodeStarted;

    public LabZone(Lab lab, Path root, String name, int number) throws IOException, InterruptedException {
        this(lab, root, name, number, 1);
    }

    /** The registry entry names only the first control machine. */
    public LabZone(Lab lab, Path root, String name, int number, int controlMachines)
            throws IOException, InterruptedException {
        this.name = name;
        folder = Files.createDirectories(root.resolve(name));
        addresses = ZoneAddresses.parse("range", "10." + (128 + 4 * number) + ".0.0/14");
        for (int i = 0; i < controlMachines; i++) {
            controls.add(lab.bareMachine(10 * number + 2 * i));
            publicAddresses.add(lab.internet().address(10 * number + 2 * i));
        }
        control = controls.getFirst();
        node = lab.bareMachine(10 * number + 1);
        publicAddress = lab.internet().address(10 * number);
        GatewayKeys keys = GatewayKeys.readOrGenerate(folder);
        entry = new ZoneEntry(
                name,
                REGION,
                true,
                List.of(addresses.range()),
                keys.endpoint(Ipv4Range.of(publicAddress), GatewayEndpoint.DEFAULT_PORT));
        // The node forwards unknown names, and must not use the resolver of the machine that runs the test.
        node.sh("mount --bind "
                + Files.writeString(
                        folder.resolve("resolv.conf"),
                        "nameserver " + lab.internet().address(1) + "\n") + " /etc/resolv.conf");
        configureMesh();
        api = new LabApi(folder, name, addresses);
        for (Machine machine : Stream.concat(controls.stream(), Stream.of(node)).toList()) {
            machine.spawn(
                    "socat TCP-LISTEN:" + LabApi.RELAY_PORT + ",bind=127.0.0.1,fork,backlog=64 UNIX:" + folder
                            + "/api.sock",
                    folder.resolve("socat.log"));
        }
        for (int i = 0; i < controlMachines; i++) {
            configureGateway(i, keys);
            controls.get(i).spawn("socat TCP-LISTEN:443,fork PIPE", folder.resolve("socat.log"));
            startControl(i);
        }
    }

    private static String controlName(int index) {
        return index == 0 ? "control" : "control" + index;
    }

    private void configureGateway(int index, GatewayKeys keys) throws IOException {
        Path home = folder.resolve(controlName(index) + "-region");
        keys.store(home);
        Tunnel.Settings tunnel = new Tunnel.Settings(
                RegionTraffic.INTERFACE_PREFIX,
                GatewayEndpoint.DEFAULT_PORT,
                addresses.range(),
                addresses.controlAddress(index));
        Files.write(
                home.resolve("gateway.json"),
                MeshJson.write(new GatewayConfig(
                        name,
                        REGION,
                        DOMAIN,
                        List.of(),
                        tunnel,
                        "127.0.0.1:443",
                        List.of(publicAddress),
                        mesh(controlName(index)).path().toString())));
    }

    private void configureMesh() throws IOException {
        FileGrants grants = FileGrants.create(folder.resolve("grants"));
        Endpoint endpoint = new Endpoint(publicAddress, Mesh.DEFAULT_PORT);
        List<Grant> members = new ArrayList<>();
        for (int i = 0; i < controls.size(); i++) {
            String machine = controlName(i);
            members.add(new Grant(
                    machine,
                    machine,
                    "",
                    mesh(machine).ensureKey(),
                    addresses.controlAddress(i),
                    null,
                    MemberRole.CONTROL,
                    new Endpoint(publicAddresses.get(i), Mesh.DEFAULT_PORT),
                    true));
        }
        members.add(new Grant(
                "node",
                "node",
                "",
                mesh("node").ensureKey(),
                addresses.nodeAddress(0),
                addresses.podRange(0),
                MemberRole.NODE,
                null));
        for (Grant grant : members) {
            mesh(grant.name())
                    .configure(new MeshConfig(
                            grant.name(),
                            grant.address(),
                            addresses.machines(),
                            addresses.range(),
                            grants.signingKey().zoneKey(),
                            List.of(endpoint),
                            Mesh.DEFAULT_PORT));
            grants.add(grant);
        }
    }

    private MeshFolder mesh(String machine) {
        return new MeshFolder(folder.resolve(machine));
    }

    private String java(String machine) {
        return "%s/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmx128m --enable-native-access=ALL-UNNAMED -cp '%s' %s %s %s"
                .formatted(
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"),
                        LabProcess.class.getName(),
                        folder,
                        machine);
    }

    public void startControl(int index) throws IOException, InterruptedException {
        controlProcesses.put(
                index,
                controls.get(index).spawn(java(controlName(index)), folder.resolve(controlName(index) + ".log")));
    }

    public String controlLog(int index) throws IOException {
        return Files.readString(folder.resolve(controlName(index) + ".log"));
    }

    /** Kills the region service and the control machine's mesh process. */
    public void killControl(int index) throws IOException, InterruptedException {
        controls.get(index).sh("kill -9 " + controlProcesses.get(index));
    }

    public void disconnectApi() {
        api.disconnect();
    }

    public void connectApi() throws IOException {
        api.connect();
    }

    public void seeRegistry(ZoneEntry... zones) throws IOException {
        AtomicFile.write(folder.resolve("registry.json"), MeshJson.write(zones), AtomicFile.OWNER_ONLY);
    }

    /** Creates a project with the default network policy, and an application {@code web} with one ready pod and a Service. */
    public LabPod project(String project) throws Exception {
        if (!nodeStarted) {
            node.spawn(java("node"), folder.resolve("node.log"));
            nodeStarted = true;
        }
        await(
                "the node's network",
                () -> node.sh("curl -s --noproxy '*' -m 20 " + addresses.nodeAddress(0) + ":10275/readyz || true")
                        .equals("ok"));
        api.namespace(project);
        createProject(project);
        String uid = api.client
                .resourceList("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: project}
                spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
                ---
                apiVersion: statemesh.net/v1alpha1
                kind: Application
                metadata: {name: web}
                spec: {containers: [{name: main, image: none}], entrypoints: [{port: 8080}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {selector: {statemesh.net/application: web}, ports: [{port: 8080}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: web, labels: {statemesh.net/application: web}}
                spec: {nodeName: node, automountServiceAccountToken: false, containers: [{name: main, image: none}]}
                """)
                .inNamespace(project)
                .create()
                .getLast()
                .getMetadata()
                .getUid();
        node.sh("ip netns add " + project);
        Path result = folder.resolve(project + ".json");
        // The kubelet also repeats this call until the network service has seen the pod.
        await(
                "the pod's network",
                () -> node.sh(
                                "echo '{\"type\": \"statemesh\"}' | CNI_COMMAND=ADD CNI_CONTAINERID=%s CNI_NETNS=/run/netns/%s CNI_IFNAME=eth0 CNI_ARGS='K8S_POD_UID=%s' %s/cni/bin/statemesh >%s || echo failed"
                                        .formatted(uid.replace("-", ""), project, uid, folder, result))
                        .isEmpty());
        LabPod pod = new LabPod(
                node,
                project,
                MeshJson.read(Files.readAllBytes(result), JsonNode.class)
                        .at("/ips/0/address")
                        .asText()
                        .replace("/32", ""));
        node.spawn(pod.inside("socat -t 30 TCP-LISTEN:8080,fork EXEC:cat"), folder.resolve("socat.log"));
        api.client
                .pods()
                .inNamespace(project)
                .withName("web")
                .editStatus(before -> before.edit()
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withPodIP(pod.address())
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build());
        return pod;
    }

    /** Replaces the Project object, as if someone else had taken its name. */
    public void recreateProject(String project) {
        api.client.resources(Project.class).withName(project).delete();
        createProject(project);
    }

    private void createProject(String project) {
        api.client
                .resource("apiVersion: statemesh.net/v1alpha1\nkind: Project\nmetadata: {name: %s}\nspec: {}"
                        .formatted(project))
                .create();
    }

    /** Names the failover partner of a project's application. */
    public void failOver(String project, LabZone other, String partner) {
        String uid = other.api
                .client
                .resources(Project.class)
                .withName(partner)
                .require()
                .getMetadata()
                .getUid();
        api.client
                .resources(Application.class)
                .inNamespace(project)
                .withName("web")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"%s\": \"%s/%s/%s\"}}}"
                                .formatted(RegionNames.FAILOVER, other.name, partner, uid));
    }

    /** Replaces the peers of a project, or with the system namespace those of the zone. */
    public void allow(String namespace, String... peers) {
        api.client
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(RegionNames.PEERS)
                        .endMetadata()
                        .withData(Stream.of(peers).collect(Collectors.toMap(peer -> peer, _ -> "")))
                        .build())
                .serverSideApply();
    }

    public void relay(String zone, int megabits) {
        api.client
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(RegionNames.PEERS)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}"
                                .formatted(RegionNames.RELAY_PREFIX + zone, megabits));
    }

    /** Returns the UIDs of the imported Services. */
    public List<String> imports() {
        return api.client.services().inNamespace(SystemNames.NAMESPACE).list().getItems().stream()
                .map(service -> service.getMetadata().getUid())
                .toList();
    }

    public void awaitStatus(String namespace, String text) throws Exception {
        await(
                "the status '" + text + "' in " + namespace,
                () -> configMap(namespace, RegionNames.PEERS)
                        .getMetadata()
                        .getAnnotations()
                        .getOrDefault(RegionNames.PEER_STATUS, "")
                        .contains(text));
    }

    /** Returns the only regional host name's state. */
    public Optional<RegionalHosts.Host> regionalHost() throws IOException {
        String json = configMap(SystemNames.NAMESPACE, RegionalHosts.CONFIG_MAP)
                .getData()
                .get(RegionalHosts.CONFIG_MAP);
        return json == null
                ? Optional.empty()
                : MeshJson.read(json.getBytes(StandardCharsets.UTF_8), RegionalHosts.class).hosts().values().stream()
                        .findFirst();
    }

    public void await(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new AssertionError("zone " + name + " waited in vain for " + what + "\n"
                        + node.sh("tail -n 100 " + folder + "/*.log"));
            }
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
        }
    }

    private ConfigMap configMap(String namespace, String map) {
        return api.client.configMaps().inNamespace(namespace).withName(map).require();
    }

    @Override
    public void close() {
        api.close();
    }
}
