// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.MeshControl;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;

/** A machine that runs the mesh. A node also has one pod, which counts the bytes that it receives on TCP port 7000. */
public final class Member implements AutoCloseable {
    /** The text that {@link #send} repeats. */
    public static final String PAYLOAD = "customer-plaintext";

    private final Grant grant;
    private final MeshFolder folder;
    private final FileGrants grants;
    private final Segment segment;
    private final int host;
    private final Parts parts = new Parts();
    private Machine machine;
    private Machine pod;
    private String process;

    Member(Grant grant, MeshFolder folder, FileGrants grants, Segment segment, int host) {
        this.grant = grant;
        this.folder = folder;
        this.grants = grants;
        this.segment = segment;
        this.host = host;
    }

    /** Creates new namespaces, so only the folder remains of an earlier boot. */
    public void boot() throws IOException, InterruptedException {
        close();
        machine = parts.keep(new Machine());
        segment.attach(machine, host);
        if (grant.podRange() != null) {
            pod = parts.keep(new Machine());
            machine.cable("pod", pod, "eth0", segment.mtu());
            Ipv4Range gateway = new Ipv4Range(grant.podRange().first() + 1, Integer.SIZE);
            machine.sh("ip address add " + gateway + "/30 dev pod");
            pod.sh("ip address add " + podAddress() + "/30 dev eth0; ip route add default via " + gateway);
            pod.spawn("socat -b 65536 -t 60 TCP-LISTEN:7000,fork EXEC:'wc -c'", log());
        }
        startProcess();
    }

    public void startProcess() throws IOException, InterruptedException {
        process = machine.spawn(
                java() + " " + folder.path() + (grant.role() == MemberRole.CONTROL ? " " + grants.folder() : ""),
                log());
    }

    public void killProcess() throws IOException, InterruptedException {
        machine.sh("kill -9 " + process);
    }

    public void removeMesh() throws IOException, InterruptedException {
        machine.sh(java());
    }

    private static String java() {
        return "%s/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms6m -Xmx64m -cp '%s' %s"
                .formatted(
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"),
                        FileGrants.class.getName());
    }

    /** Sends bytes from this member's pod to another's, and returns how many arrived. */
    public long send(Member to, long bytes) throws IOException, InterruptedException {
        return Long.parseLong(pod.sh("yes %s 2>/dev/null | head -c %s | socat -b 65536 -t 60 - TCP:%s:7000"
                .formatted(PAYLOAD, bytes, to.podAddress())));
    }

    public MeshControl control() {
        return new MeshControl(folder);
    }

    public PeerStatus view(Member peer) {
        MeshStatus status = control().status();
        return status.peer(peer.grant.name())
                .orElseThrow(() -> new IllegalStateException(peer.grant.name() + " is missing in " + status));
    }

    public Grant grant() {
        return grant;
    }

    public Machine machine() {
        return machine;
    }

    public Machine pod() {
        return pod;
    }

    public Segment segment() {
        return segment;
    }

    public String address() {
        return grant.address().toString();
    }

    public String outerAddress() {
        return segment.address(host);
    }

    public String podAddress() {
        return new Ipv4Range(grant.podRange().first() + 2, Integer.SIZE).toString();
    }

    public Path log() {
        return folder.path().resolve("log");
    }

    /** Powers the machine off. */
    @Override
    public void close() {
        parts.close();
    }
}
