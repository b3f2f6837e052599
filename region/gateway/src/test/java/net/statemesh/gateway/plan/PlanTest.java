// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.region.FailoverProject;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.plan.PeerStatus.State;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanTest {
    private static final Peer A = peer("a", "10.128.0.0/14");
    private static final Peer B = peer("b", "10.132.0.0/14");
    private static final ZoneProject SHOP = new ZoneProject("a", "shop");
    private static final ZoneProject STOCK = new ZoneProject("b", "stock");
    private static final PeerSelection.Home HOME =
            new PeerSelection.Home("europe", A, List.of(Ipv4Range.of("192.168.7.0/24")));

    /** Submariner's issue 1625 and pull request 2643 describe gateways that broke because they accepted an overlapping peer. */
    @ParameterizedTest
    @CsvSource({
        "10.129.0.0/16,of zone a",
        "10.132.0.0/16,of zone b",
        "192.168.0.0/16,outside the tunnel",
        "8.8.0.0/16,not a private range"
    })
    void aZoneWithAnUnusableRangeIsRefusedAndTheOthersRemain(String range, String reason) {
        PeerSelection selection = select(peer("aa", range));

        assertThat(selection.accepted()).containsExactly(B);
        assertThat(selection.refused().get("aa")).contains(reason);
    }

    @Test
    void aPeerIsReachedAtItsRoutableCandidatesAndThroughOtherZonesOnly() {
        Peer c = peer("c", "10.136.0.0/14");
        List<Ipv4Range> announced = Stream.of("192.0.2.77", "127.0.0.1", "10.128.0.1", "10.139.255.255")
                .map(Ipv4Range::of)
                .toList();
        Offer offer = offer(SHOP, "10.132.4.2").withPaths(announced, List.of("b"));

        Map<String, PeerPaths> paths =
                PeerPaths.of(A.range(), List.of(B, c), List.of(), Map.of("b", offer, "c", offer));

        assertThat(paths.get("b").direct())
                .extracting(Endpoint::host)
                .containsExactly("192.0.2.77", B.gateway().address().toString());
        assertThat(paths.get("b").relayed()).isEqualTo(Map.of(Endpoint.parse("10.139.255.255:30132"), "c"));
        assertThat(paths.get("c").relayed()).isEmpty();
    }

    @Test
    void copyingAPeersKeyDoesNotDisplaceIt() {
        PeerSelection selection = select(new Peer("aa", Ipv4Range.of("10.136.0.0/14"), B.gateway()));

        assertThat(selection.accepted()).containsExactly(B);
        assertThat(selection.refused()).containsEntry("aa", "it announces the WireGuard key of zone b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.128.4.2", "10.132.0.1", "10.135.255.255", "10.132.4.0/24", "192.0.2.1"})
    void anOfferMayNameOnlyThePeersOwnPods(String address) {
        assertThat(offer(SHOP, address).violation(B)).get().asString().contains(address);
        assertThat(offer(SHOP, "10.132.4.2").violation(B)).isEmpty();
    }

    @Test
    void aServiceMayLeadOnlyIntoItsProject() {
        Offer.Service service = new Offer.Service(
                "web", List.of(), List.of(new Offer.Backend(List.of(), List.of(Ipv4Range.of("10.128.4.2")))));
        Offer offer = new Offer(
                "b",
                List.of(new Offer.Export("stock", "id", List.of(SHOP), List.of(), List.of(service))),
                List.of(),
                edge("192.0.2.2"));

        assertThat(offer.violation(B)).get().asString().contains("outside that project");
    }

    @ParameterizedTest
    @CsvSource({
        "'\"stock\"','\"x }; flush ruleset\"'",
        "8080,0",
        "192.0.2.2,example.test",
        "'\"services\":[]','\"services\":[null]'"
    })
    void aMalformedOfferIsNotRead(String valid, String invalid) {
        String json =
                new String(MeshJson.write(offer(SHOP, "10.132.4.2")), StandardCharsets.UTF_8).replace(valid, invalid);

        assertThatThrownBy(() -> MeshJson.read(json.getBytes(StandardCharsets.UTF_8), Offer.class))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aProjectThatWasCreatedAgainDoesNotInheritThePermission() {
        ProjectLinks links = new ProjectLinks(local("earlier"), remote(State.CONNECTED, SHOP));

        assertThat(links.links()).isEmpty();
        assertThat(links.statuses().get("shop").get("b.stock"))
                .extracting(PeerStatus::state, PeerStatus::id)
                .containsExactly(State.REFUSED, "earlier");
        assertThat(new ProjectLinks(local("id"), remote(State.CONNECTED, SHOP)).links())
                .hasSize(1);
    }

    @Test
    void aPermissionForTheSameNameInAThirdZoneDoesNotCount() {
        Map<String, RemoteZone> zones = remote(State.CONNECTED, new ZoneProject("c", "shop"));

        assertThat(new ProjectLinks(local(""), zones).links()).isEmpty();
        assertThat(host(zones).relays()).isEmpty();
        assertThat(local("").offerTo("c")).isEqualTo(new Offer("a", List.of(), List.of(), edge("192.0.2.1")));
    }

    @Test
    void aSilentZoneLeavesDnsButKeepsItsLinks() {
        assertThat(host(remote(State.CONNECTED, SHOP)).addresses()).containsExactly("192.0.2.1", "192.0.2.2");
        assertThat(host(remote(State.UNREACHABLE, SHOP)).addresses()).containsExactly("192.0.2.1");
        assertThat(new ProjectLinks(local(""), remote(State.UNREACHABLE, SHOP)).links())
                .hasSize(1);
    }

    @Test
    void aRegionalNameBelongsToOnePairOfProjects() {
        FailoverProject shop = FailoverProject.parse("a/shop/1").orElseThrow();
        FailoverProject stock = new FailoverProject(STOCK, "2");

        assertThat(shop.regionalLabel("web", stock))
                .isEqualTo(stock.regionalLabel("web", shop))
                .isNotEqualTo(new FailoverProject(STOCK, "3").regionalLabel("web", shop))
                .isNotEqualTo(new FailoverProject(new ZoneProject("c", "stock"), "2").regionalLabel("web", shop));
        assertThat(shop.regionalLabel("w".repeat(57), stock)).matches(DnsNames::isLabel);
        assertThat(FailoverProject.parse("b/stock")).isEmpty();
    }

    @Test
    void onlyAZoneThatSharesTheDomainAddsNameServersAndChallenges() {
        Map<String, RemoteZone> zones = connected(new Offer(
                "b", List.of(), List.of(), new Offer.Edge(true, List.of(), List.of("192.0.2.53"), List.of("proof"))));

        assertThat(hosts(local(""), zones))
                .extracting(RegionalHosts::nameServers, RegionalHosts::proofs)
                .containsOnly(List.of());
        assertThat(hosts(local("", "b"), zones))
                .extracting(RegionalHosts::nameServers, RegionalHosts::proofs)
                .containsExactly(List.of("192.0.2.53"), List.of("proof"));
    }

    @Test
    void aProjectThatWouldFillTheNodesServiceMapsIsRefused() {
        ProjectLinks links = new ProjectLinks(
                local(""), connected(new Offer("b", List.of(large("stock")), List.of(), edge("192.0.2.2"))));

        assertThat(links.links()).isEmpty();
        assertThat(links.statuses().get("shop").get("b.stock").reason()).contains("limit");
    }

    @Test
    void aLargeProjectDoesNotKeepTheOthersOutOfAnOffer() {
        Offer small = offer(SHOP, "10.132.4.2");
        Offer whole =
                new Offer("b", List.of(large("big"), small.projects().getFirst()), small.failover(), small.edge());

        assertThat(BoundedOffer.of(whole, MeshJson.write(whole).length - 1))
                .isEqualTo(new BoundedOffer(small, Set.of("big")));
        assertThat(BoundedOffer.of(whole, Offer.MAX_BYTES).offer()).isEqualTo(whole);
    }

    @Test
    void aReleasedRelayPortIsNotReusedAtOnce() {
        List<RelayPorts.Relay> relays = Stream.of("x", "y", "z")
                .map(host -> new RelayPorts.Relay(host, new Offer.Target(Ipv4Range.of("10.132.4.2"), 80)))
                .toList();

        assertThat(RelayPorts.NONE
                        .assign(relays.subList(0, 2))
                        .assign(relays.subList(1, 2))
                        .assign(relays.subList(1, 3))
                        .assigned())
                .isEqualTo(Map.of(24_001, relays.get(1), 24_002, relays.get(2)));
    }

    private static RegionalHosts.Host host(Map<String, RemoteZone> zones) {
        return hosts(local(""), zones).hosts().get("web-1.europe.test");
    }

    private static RegionalHosts hosts(LocalZone local, Map<String, RemoteZone> zones) {
        return FailoverPlan.of(local, zones, Ipv4Range.of("10.128.0.1"), RelayPorts.NONE)
                .hosts();
    }

    private static Map<String, RemoteZone> connected(Offer offer) {
        return Map.of("b", new RemoteZone(PeerStatus.of(State.CONNECTED, ""), Optional.of(offer)));
    }

    private static Offer.Export large(String project) {
        List<Ipv4Range> pods = IntStream.range(2, 42)
                .mapToObj(host -> Ipv4Range.of("10.132.4." + host))
                .toList();
        List<Offer.Port> ports = IntStream.rangeClosed(1, Offer.MAX_PORTS)
                .mapToObj(port -> new Offer.Port("p" + port, "TCP", port))
                .toList();
        return new Offer.Export(
                project,
                "id",
                List.of(SHOP),
                pods,
                IntStream.range(0, Offer.MAX_SERVICES)
                        .mapToObj(number ->
                                new Offer.Service("s" + number, ports, List.of(new Offer.Backend(ports, pods))))
                        .toList());
    }

    private static PeerSelection select(Peer newcomer) {
        return PeerSelection.of(
                HOME,
                Set.of("b", newcomer.name()),
                Stream.of(newcomer, B)
                        .map(peer -> new ZoneEntry(peer.name(), "europe", true, List.of(peer.range()), peer.gateway()))
                        .toList(),
                List.of(B));
    }

    private static LocalZone local(String pinned, String... domainPeers) {
        return new LocalZone(
                "a",
                "europe.test",
                Set.of("b"),
                Set.of(domainPeers),
                export("shop", STOCK, "10.128.4.2"),
                Map.of("shop", Map.of(STOCK, pinned)),
                failover("shop", STOCK, "10.128.4.2"),
                edge("192.0.2.1"));
    }

    private static Map<String, RemoteZone> remote(State state, ZoneProject allowed) {
        return Map.of("b", new RemoteZone(PeerStatus.of(state, ""), Optional.of(offer(allowed, "10.132.4.2"))));
    }

    private static Offer offer(ZoneProject allowed, String address) {
        return new Offer(
                "b", export("stock", allowed, address), failover("stock", allowed, "10.132.4.2"), edge("192.0.2.2"));
    }

    private static List<Offer.Export> export(String project, ZoneProject allowed, String address) {
        return List.of(new Offer.Export(project, "id", List.of(allowed), List.of(Ipv4Range.of(address)), List.of()));
    }

    private static List<Offer.Failover> failover(String project, ZoneProject partner, String address) {
        return List.of(new Offer.Failover(
                project, "web", partner, "web-1", List.of(new Offer.Target(Ipv4Range.of(address), 8080))));
    }

    private static Offer.Edge edge(String router) {
        return new Offer.Edge(true, List.of(router), List.of(), List.of());
    }

    private static Peer peer(String name, String range) {
        return new Peer(
                name,
                Ipv4Range.of(range),
                new GatewayEndpoint(
                        Ipv4Range.of("192.0.2.9"),
                        1,
                        SigningKey.generate().zoneKey(),
                        WireGuardSecret.generate().publicKey()));
    }
}
