// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.state.MeshFolder;

/** A zone's machines around an internet of their own. */
public final class Lab implements AutoCloseable {
    private final Parts parts = new Parts();
    private final Path folder;
    private final FileGrants grants;
    private final Segment internet;
    private final List<Endpoint> controls = new ArrayList<>();
    private int hosts = 1;

    /** All links have the given MTU. */
    public Lab(Path folder, int mtu) throws IOException, InterruptedException {
        this.folder = folder;
        grants = FileGrants.create(folder.resolve("zone"));
        internet = new Segment(parts.keep(new Machine()), "198.51.100.", mtu);
    }

    public Segment internet() {
        return internet;
    }

    public FileGrants grants() {
        return grants;
    }

    /** Adds a router that admits only replies and blocks ICMP. A symmetric NAT picks a random port for each destination. */
    public Segment nat(boolean symmetric) throws IOException, InterruptedException {
        Machine router = parts.keep(new Machine());
        internet.attach(router, ++hosts);
        router.sh("""
                nft -f - <<END
                table ip router {
                  chain translate { type nat hook postrouting priority 100; oifname wan masquerade %s; }
                  chain input { type filter hook input priority 0; iifname wan drop; }
                  chain forward { type filter hook forward priority 0; iifname wan ct state != established drop; }
                  chain output { type filter hook postrouting priority 0; ip protocol icmp drop; }
                  chain faults { type filter hook forward priority 1; }
                }
                END
                """.formatted(symmetric ? "fully-random" : ""));
        return new Segment(router, "192.168.1.", internet.mtu());
    }

    /** Adds a machine without the mesh to the internet. */
    public Machine bareMachine(int host) throws IOException, InterruptedException {
        Machine machine = parts.keep(new Machine());
        internet.attach(machine, host);
        return machine;
    }

    public Member control(String name) throws IOException, InterruptedException {
        controls.add(new Endpoint(internet.address(hosts + 1), Mesh.DEFAULT_PORT));
        return member(name, internet, controls.getLast(), grant -> grant);
    }

    /** The node is told only of the first control machine. */
    public Member node(String name, Segment segment) throws IOException, InterruptedException {
        return member(name, segment, null, grant -> grant);
    }

    public Member node(String name, Segment segment, Ipv4Range address, Ipv4Range pods)
            throws IOException, InterruptedException {
        return member(
                name,
                segment,
                null,
                grant -> new Grant(grant.id(), name, "", grant.wireGuardKey(), address, pods, grant.role(), null));
    }

    private Member member(String name, Segment segment, Endpoint endpoint, UnaryOperator<Grant> change)
            throws IOException, InterruptedException {
        int host = ++hosts;
        MeshFolder files = new MeshFolder(folder.resolve(name));
        Grant grant = change.apply(
                endpoint == null
                        ? Grants.node(name, host, files.ensureKey())
                        : Grants.control(name, host, files.ensureKey(), endpoint));
        files.configure(Grants.config(grant, grants.signingKey().zoneKey(), controls.subList(0, 1)));
        grants.add(grant);
        Member member = parts.keep(new Member(grant, files, grants, segment, host));
        member.boot();
        return member;
    }

    @Override
    public void close() {
        parts.close();
    }
}
