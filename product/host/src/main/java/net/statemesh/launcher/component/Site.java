// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.EdgeSettings;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.EdgeFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.ZonePki;

/** A zone that is on this machine as a whole: what its programs are configured from. */
public record Site(ZoneFolder folder, ZoneRecord zone) {
    private static final int FIRST_STATUS_PORT = 19_640;

    /** Of the zone that a folder holds. */
    public static Site in(ZoneFolder folder) throws IOException {
        return new Site(folder, ZoneRecord.in(folder));
    }

    /** This machine, as the nodes reach it. */
    public String rootAddress() {
        return new NetworkPlan(zone.network(), zone.nodes().size()).rootAddress();
    }

    /** On loopback, where the router answers {@code /readyz} and {@code /metrics}. Zones of one machine have different numbers. */
    public int routerStatusPort() {
        return FIRST_STATUS_PORT + 2 * (zone.network() - NetworkPlan.FIRST_OCTET);
    }

    /** The same of the supervisor. */
    public int supervisorStatusPort() {
        return routerStatusPort() + 1;
    }

    /** The zone's own chain, which may have no validators. */
    public ChainRecord chain() {
        try {
            return ChainRecord.in(folder).orElse(ChainRecord.of(List.of()));
        } catch (IOException e) {
            throw new UncheckedIOException(folder.chainJson() + " cannot be read", e);
        }
    }

    public EdgeSettings edge() throws IOException {
        return new EdgeFile(folder).inForce(zone.network() - NetworkPlan.FIRST_OCTET);
    }

    public ZoneCgroups cgroups() {
        return new ZoneCgroups(zone.network());
    }

    /**
     * Writes how a process reaches the API server as itself.
     *
     * @param server the API server as this process reaches it
     */
    public void storeKubeconfig(String identity, String server, Path file) {
        new Kubeconfig(
                        zone.name(),
                        identity,
                        URI.create(server),
                        PemFiles.readCertificates(folder.certificate(ZonePki.ZONE_CA))
                                .getFirst(),
                        Identity.load(folder.certificate(identity), folder.key(identity)),
                        "default")
                .store(file);
    }
}
