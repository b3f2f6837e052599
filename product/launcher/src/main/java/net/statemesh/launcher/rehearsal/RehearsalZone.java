// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.rehearsal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import net.statemesh.api.ZoneSettings;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.program.AgentProgram;
import net.statemesh.launcher.program.MasterFile;
import net.statemesh.launcher.program.MasterProgram;
import net.statemesh.launcher.program.Programs;
import net.statemesh.machine.Json;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.tower.TowerConfig;

/** {@code RehearsalZone FOLDER} writes the files of a zone that runs entirely on loopback. */
public final class RehearsalZone {
    static final String NODE = "node-1";

    /** This node runs only a storage service, because a volume needs two replicas. */
    static final String STORAGE_NODE = "node-2";

    private static final int FIRST_PORT = 20_000;
    private static final String LOOPBACK = "127.0.0.1";

    private RehearsalZone() {}

    public static void main(String[] arguments) throws IOException {
        ZoneFolder folder = new ZoneFolder(Path.of(arguments[0]));
        Files.createDirectories(folder.run());
        int api = freePort(FIRST_PORT);
        int https = freePort(api + 1);
        int http = freePort(https + 1);
        ZoneRecord zone = new ZoneRecord(
                "rehearsal",
                "statemesh.localhost",
                https,
                http,
                api,
                NetworkPlan.FIRST_OCTET,
                LOOPBACK + ":" + freePort(http + 1),
                List.of(
                        new NodeRecord(NODE, "", LOOPBACK, "10." + NetworkPlan.FIRST_OCTET + ".1.0/24"),
                        new NodeRecord(STORAGE_NODE, "", LOOPBACK, "10." + NetworkPlan.FIRST_OCTET + ".2.0/24")),
                List.of());
        JsonFile.write(folder.zoneJson(), zone);
        int rpc = freePort(http + 2);
        int gossip = freePort(rpc + 1);
        JsonFile.write(
                folder.chainJson(),
                ChainRecord.of(List.of(new ValidatorRecord("validator-1", rpc, gossip, freePort(gossip + 1)))));
        Site site = new Site(folder, zone);
        new ZonePki(folder, zone, Clock.systemUTC(), new SecureRandom()).ensure(Programs.identities(site));
        Programs.writeFiles(site);
        JsonFile.write(
                MasterProgram.config(folder),
                new MasterFile(
                        folder.master().toString(),
                        List.of(LOOPBACK + ":" + api),
                        folder.pki().toString(),
                        new ZoneSettings(zone.name(), zone.domain(), https, http, zone.registry())));
        // the administrator may do what a node may, and its file leads to loopback
        PrivateFile.write(folder.node(NODE).resolve("kubeconfig"), Files.readAllBytes(folder.kubeconfig()));
        takeAnyKubeletPort(AgentProgram.config(folder, NODE));
        PrivateFile.write(
                folder.node(NODE).resolve("tower.json"),
                new TowerConfig(
                                folder.node(NODE).resolve("tower"),
                                site.chain().rpcAt(LOOPBACK),
                                zone.name(),
                                NODE,
                                LOOPBACK + ":0")
                        .toJson());
        keepStorageToItself(folder, api, freePort(gossip + 2));
    }

    static Path storageConfig(ZoneFolder folder, String node) {
        return folder.node(node).resolve("storage.json");
    }

    static StorageConfig readStorageConfig(ZoneFolder folder, String node) throws IOException {
        return net.statemesh.storage.wire.Json.read(
                Files.readAllBytes(storageConfig(folder, node)), StorageConfig.class);
    }

    static Path controllerConfig(ZoneFolder folder) {
        return folder.master().resolve("volumes.json");
    }

    /** The usual ports and folders may be those of a real node. */
    private static void keepStorageToItself(ZoneFolder folder, int apiPort, int port) throws IOException {
        int raftPort = freePort(port + 1);
        Voter voter = new Voter(NODE, LOOPBACK + ":" + port, LOOPBACK + ":" + raftPort);
        moveStorage(folder, NODE, port, voter);
        moveStorage(folder, STORAGE_NODE, freePort(raftPort + 1), voter);
        if (Json.standard().readTree(Files.readAllBytes(controllerConfig(folder))) instanceof ObjectNode controller) {
            controller
                    .put("apiServer", "https://" + LOOPBACK + ":" + apiPort)
                    .put("address", LOOPBACK + ":0")
                    .put("statusAddress", LOOPBACK + ":0")
                    .set("voters", Json.tree(List.of(voter)));
            PrivateFile.write(controllerConfig(folder), Json.standard().writeValueAsBytes(controller));
        }
    }

    private static void moveStorage(ZoneFolder folder, String node, int port, Voter voter) throws IOException {
        StorageConfig usual = readStorageConfig(folder, node);
        PrivateFile.write(
                storageConfig(folder, node),
                net.statemesh.storage.wire.Json.bytes(new StorageConfig(
                        node,
                        LOOPBACK + ":" + port,
                        LOOPBACK + ":0",
                        usual.folder(),
                        0,
                        folder.node(node).resolve("run"),
                        folder.node(node).resolve("plugins"),
                        usual.credentials(),
                        List.of(voter),
                        "")));
    }

    private static void takeAnyKubeletPort(Path agentFile) throws IOException {
        if (Json.standard().readTree(Files.readAllBytes(agentFile)) instanceof ObjectNode agent) {
            PrivateFile.write(agentFile, Json.standard().writeValueAsBytes(agent.put("port", 0)));
        }
    }

    private static int freePort(int from) {
        return Ports.firstFree(from).orElseThrow();
    }
}
