// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopyPlacementTest {
    private static final long GIB = 1L << 30;

    private final Catalog catalog = new Catalog(List.of());
    private final Map<String, Host> hosts = new TreeMap<>();

    CopyPlacementTest() {
        Stream.of("a1", "a2", "b1", "c1").forEach(name -> set(name, Host.Use.OPEN, 0));
    }

    /** The letter is its operator; only alice's disks are fast. */
    private void set(String name, Host.Use use, long silentMillis) {
        hosts.put(
                name,
                new Host(
                        name,
                        name.substring(0, 1),
                        use,
                        silentMillis,
                        100 * GIB,
                        0,
                        name.startsWith("a") ? 100 : 5_000,
                        Set.of()));
    }

    private CopyPlacement placement() {
        return new CopyPlacement(List.copyOf(hosts.values()), catalog.volumes());
    }

    private VolumeState plan(String id) {
        placement().plan(catalog.find(id).orElseThrow()).ifPresent(place -> catalog.apply(place, 1));
        return catalog.find(id).orElseThrow();
    }

    private VolumeState create(String id, long gibibytes, int copies, boolean fast) {
        catalog.apply(new Command.Create(id, gibibytes * GIB, copies, fast, "", false, ""), 1);
        return plan(id);
    }

    private void inStep(long change, String... nodes) {
        catalog.apply(
                new Command.Update(
                        "v",
                        0,
                        change,
                        Stream.of(nodes).collect(Collectors.toMap(node -> node, _ -> 1L)),
                        List.of(),
                        false,
                        false),
                1);
    }

    @Test
    void copiesGoToDifferentOperatorsAndFastOnesToFastDisks() {
        assertThat(create("v", 1, 3, false).copies().placed()).containsExactly("a1", "b1", "c1");
        VolumeState fast = create("fast", 1, 3, true);
        assertThat(fast.copies().placed()).containsExactly("a2", "a1");
        assertThat(placement().refusals(fast)).contains("b1 syncs in 5000 µs, and fast is 500 or less");
    }

    @Test
    void roomThatIsPromisedIsTakenAlthoughNothingIsWritten() {
        VolumeState first = create("v", 50, 3, false);
        VolumeState second = create("second", 50, 2, false);

        assertThat(second.copies().placed()).isEmpty();
        assertThat(placement().refusals(second)).contains("a1 can promise 30720Mi more");
        assertThat(placement().refusalsToGrow(first, 80 * GIB)).isEmpty();
        assertThat(placement().refusalsToGrow(first, 81 * GIB)).hasSize(3);
    }

    @Test
    void nodeThatIsAwayIsWaitedForUnlessWritesWaitToo() {
        create("v", 1, 3, false);
        set("b1", Host.Use.OPEN, 60_000);
        assertThat(plan("v").copies().leaving()).isEmpty();

        set("c1", Host.Use.OPEN, 60_000);
        assertThat(plan("v").copies().placed()).contains("a2");
    }

    @Test
    void copyLosesItsPlaceOnlyAfterItsSuccessorIsWhole() {
        create("v", 1, 3, false);
        inStep(1, "a1", "c1");
        set("b1", Host.Use.OPEN, CopyPlacement.PATIENCE_MILLIS + 1);
        plan("v");
        assertThat(plan("v").copies().placed()).containsExactly("a1", "b1", "c1", "a2");

        inStep(2, "a1", "c1", "a2");
        assertThat(plan("v").copies().placed()).containsExactly("a1", "c1", "a2");
    }

    @Test
    void drainedNodeKeepsItsCopyWhereNoOtherHasRoom() {
        create("v", 1, 3, false);
        set("a2", Host.Use.CLOSED, 0);
        set("b1", Host.Use.LEAVING, 0);

        assertThat(plan("v").copies().leaving()).isEmpty();
    }
}
