// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static net.statemesh.acceptance.journeys.Journey.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.capacity.proof.CoreSpeed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** An honest stranger and several cheats join an open zone of a shared network. Cgroups set the real size of their machines. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OpenNetworkTest {
    private static final int UNREWARDED_PROOFS = 3;

    /** The kubelet keeps 100 MiB as its eviction threshold. */
    private static final String OFFER_OF_768_MIB = "--cpu=250m --memory=868Mi";

    private static final String LIMIT = """
            cd /sys/fs/cgroup
            if [ -e cgroup.controllers ]; then
              echo "${2}00 100000" > .$1/cpu.max; echo ${3}M > .$1/memory.max
            else
              # In cgroup v1, a quota cannot be below that of a child. Challenge pods come and go, and have none.
              for file in $(grep -rsvl --include=cpu.cfs_quota_us -e -1 cpu$1); do echo -1 > $file; done
              echo ${2}00 > cpu$1/cpu.cfs_quota_us; echo ${3}M > memory$1/memory.limit_in_bytes
            fi
            """;

    /** Gives a machine four times the CPU weight of a guest. */
    private static final String PREFER = """
            cd /sys/fs/cgroup
            if [ -e cgroup.controllers ]; then echo 1200 > .$1/cpu.weight; else echo 12288 > cpu$1/cpu.shares; fi
            """;

    private static final String SPLIT = """
            for group in /sys/fs/cgroup$1 /sys/fs/cgroup/*$1; do
              [ -d $group ] || continue
              cd $group
              [ ! -e cgroup.clone_children ] || echo 1 > cgroup.clone_children
              [ ! -e cgroup.controllers ] || for each in $(cat cgroup.controllers); do echo +$each > cgroup.subtree_control; done
              mkdir -p first second
            done
            """;

    private final List<GuestOperator> guests = new ArrayList<>();
    private Setup setup;
    private OpenJourney journey;
    private long hostSpeed;

    @BeforeAll
    void start() throws IOException, InterruptedException {
        hostSpeed = CoreSpeed.measure();
        setup = Setup.startOrBorrow("--validators=1", "--nodes=2");
        journey = new OpenJourney(setup.customer(Capability.OPEN).register());
        journey.perform();
    }

    @AfterEach
    void removeGuests() {
        for (GuestOperator guest : guests) {
            setup.admin().statemesh("node", "revoke", guest.name(), "--yes");
            setup.powerOff(guest.name());
        }
        guests.clear();
    }

    @AfterAll
    void stop() {
        setup.close();
    }

    @Test
    @Order(1)
    void strangerBehindNatServesClaimsAndGetsTheBondBack() throws IOException, InterruptedException {
        journey.finish();
    }

    @Test
    @Order(2)
    void fourfoldLiesAboutCpuAndMemoryEarnNothing() throws IOException {
        journey.open(hostSpeed * 6 / 10, "1h");
        GuestOperator cpu = boot(2);
        GuestOperator memory = boot(3);
        limit(cpu, 250, 1024);
        limit(memory, 1000, 192);
        join(cpu, cpu.cgroup(), "--cpu=1 --memory=384Mi");
        join(memory, memory.cgroup(), OFFER_OF_768_MIB);
        assertThat(awaitFailing(cpu).at("/proven/cpuMillis").asLong()).isLessThan(600);
        assertThat(awaitFailing(memory).at("/proven/memoryBytes").asLong()).isLessThan(300L << 20);
        for (GuestOperator liar : guests) {
            assertThat(liar.reputation().findValuesAsText("passed")).containsOnly("false");
            assertThat(liar.earnings().path("proofs").asLong()).isPositive();
            assertThat(liar.rewardsWei()).isZero();
            assertUnpaid(liar);
        }
    }

    @Test
    @Order(3)
    void oneMachineEarnsUnderOnlyOneIdentity() throws IOException {
        journey.open(hostSpeed, "1h");
        GuestOperator first = boot(4);
        GuestOperator second = boot(5);
        limit(first, 400, 384);
        setup.admin().run("sh", "-ec", SPLIT, "sh", first.cgroup()).succeeded();
        join(first, first.cgroup() + "/first", "--cpu=400m --memory=384Mi");
        join(second, first.cgroup() + "/second", "--cpu=400m --memory=384Mi");
        eventually(() -> assertThat(guests).anyMatch(OpenNetworkTest::isFailing));
        assertThat(guests.stream()
                        .mapToLong(guest -> guest.reputation()
                                .findValues("proved")
                                .getLast()
                                .path("cpuMillis")
                                .asLong())
                        .sum())
                .as("the CPU that both identities have proved together")
                .isBetween(1L, 600L);
        GuestOperator found = isFailing(first) ? first : second;
        awaitUnrewardedProofs(found);
        assertUnpaid(found);
    }

    @Test
    @Order(4)
    void nodesThatStopServingRepayTheirCustomerAndLoseTheirRewards() throws IOException {
        // With three more nodes, two CPUs leave as little as a tenth of a real core for each challenge.
        journey.open(hostSpeed / 4, "1h");
        preferControlMachine();
        GuestOperator throttled = boot(6);
        GuestOperator stopped = boot(7);
        GuestOperator towerOnly = boot(8);
        guests.forEach(guest -> join(guest, guest.cgroup(), "--cpu=500m --memory=384Mi"));
        guests.forEach(GuestOperator::awaitPromotion);
        String address = journey.awaitServedBy(stopped);
        guests.forEach(guest -> guest.awaitEarnings("heldBackMicros"));
        assertThat(towerOnly.rewardsWei()).isPositive();

        // This is 220m of the zone's cores.
        limit(throttled, 55, 1024);
        // The kubelet goes on reporting this pod as running.
        stopped.run("ip link set $(ip -o route get " + address + " | sed 's/.* dev \\([^ ]*\\).*/\\1/') down")
                .succeeded();
        towerOnly
                .run("statemesh host stop node-service && statemesh host stop kubelet")
                .succeeded();

        assertThat(awaitFailing(stopped).path("failure").asText()).contains("reports pods as running");
        awaitUnrewardedProofs(stopped);
        awaitUnrewardedProofs(towerOnly);
        setup.powerOff(towerOnly.name());
        towerOnly.awaitEarnings("creditedMicros");
        setup.zone().startNode(towerOnly.name());
        assertThat(awaitFailing(throttled).at("/proven/cpuMillis").asLong()).isLessThan(350);
        for (GuestOperator cheat : List.of(throttled, stopped)) {
            cheat.awaitEarnings("withheldMicros");
            assertUnpaid(cheat);
        }
        awaitUnrewardedProofs(throttled);
        eventually(() -> assertThat(towerOnly.reputation().path("availability").asDouble(1))
                .isLessThan(1));
        assertThat(Journey.json(journey.owner(), "bill", "--from=2020-01-01")
                        .path("credits")
                        .findValuesAsText("reason"))
                .contains("downtime", "challenges");
        eventually(() -> journey.owner().ok("bill", "verify", "--from=2020-01-01"));
    }

    private GuestOperator boot(int number) throws IOException {
        guests.add(GuestOperator.boot(setup, number));
        return guests.getLast();
    }

    /** The customer asks for each node, so that a cheat that goes unnoticed is paid. */
    private void join(GuestOperator guest, String cgroup, String offer) {
        journey.runOn(journey.owner(), guest);
        guest.joinIn(cgroup, offer + " --rpc=http://" + setup.addressOf("validator-1") + ":8545")
                .succeeded();
    }

    private void limit(GuestOperator guest, int cpuMillis, int memoryMib) {
        setup.admin()
                .run("sh", "-ec", LIMIT, "sh", guest.cgroup(), Integer.toString(cpuMillis), Integer.toString(memoryMib))
                .succeeded();
    }

    /** Three challenges at once would otherwise starve the master, which abandons them when it loses its lease. */
    private void preferControlMachine() {
        String cgroup = "/sm-" + setup.file("zone.json").path("network") + "/" + Setup.CONTROL_MACHINE;
        setup.admin().run("sh", "-ec", PREFER, "sh", cgroup).succeeded();
    }

    private static boolean isFailing(GuestOperator guest) {
        return guest.reputation().path("failing").asBoolean();
    }

    private static JsonNode awaitFailing(GuestOperator guest) {
        eventually(() ->
                assertThat(isFailing(guest)).as("%s is failing", guest.name()).isTrue());
        JsonNode reputation = guest.reputation();
        assertThat(reputation.path("tier").asText()).isEqualTo("probation");
        return reputation;
    }

    private static void assertUnpaid(GuestOperator guest) {
        JsonNode workloads = guest.earnings().path("workloads");
        for (String field : List.of("claimableMicros", "claimedMicros")) {
            assertThat(workloads.path(field).asLong(-1))
                    .as("%s in %s", field, workloads)
                    .isZero();
        }
    }

    /** Waits until the chain has the zone's verdict, and checks that the tower then grows without a reward. */
    private static void awaitUnrewardedProofs(GuestOperator guest) {
        eventually(() -> assertThat(Journey.json(guest.setup().admin(), "node", "status", guest.name())
                        .path("rewarded")
                        .asText())
                .isEqualTo("false"));
        JsonNode before = guest.earnings();
        eventually(() -> assertThat(guest.earnings().path("proofs").asLong())
                .isGreaterThanOrEqualTo(before.path("proofs").asLong() + UNREWARDED_PROOFS));
        assertThat(guest.rewardsWei()).hasToString(before.path("earnedWei").asText());
    }
}
