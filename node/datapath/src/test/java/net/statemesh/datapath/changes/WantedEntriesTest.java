// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WantedEntriesTest {
    @Test
    void mapAlwaysEndsWithTheEntriesOfItsSourcesAlthoughWritesFail() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Map<Integer, Integer> kernel = new HashMap<>(Map.of(1, -1, 99, -1));
            WantedEntries<Integer, Integer> wanted = new WantedEntries<>(kernel.keySet());
            Derived<Map<Integer, Integer>, Map<Integer, Integer>> derived = new Derived<>(Function.identity());
            List<Map<Integer, Integer>> sources = new ArrayList<>();
            for (int step = 0; step < 30; step++) {
                sources.removeIf(_ -> random.nextInt(4) == 0);
                sources.add(Map.of(random.nextInt(4), random.nextInt(3), 4 + random.nextInt(4), random.nextInt(3)));
                var update = derived.update(sources);
                update.added().forEach(wanted::add);
                update.removed().forEach(wanted::remove);
                if (random.nextInt(5) == 0) {
                    continue;
                }
                kernel.putAll(wanted.changed());
                wanted.obsolete().forEach(kernel::remove);
                wanted.markWritten();

                assertThat(kernel.keySet())
                        .as("seed %d", seed)
                        .hasSameElementsAs(sources.stream()
                                .flatMap(source -> source.keySet().stream())
                                .toList());
                assertThat(kernel.entrySet())
                        .as("seed %d", seed)
                        .containsAll(sources.getLast().entrySet())
                        .allMatch(entry ->
                                sources.stream().anyMatch(s -> s.entrySet().contains(entry)));
            }
        }
    }

    @Test
    void oneChangeAmongTenThousandSourcesTouchesOneEntry() {
        AtomicInteger computed = new AtomicInteger();
        Derived<String, Map<String, Integer>> derived = new Derived<>(name -> Map.of(name, computed.incrementAndGet()));
        WantedEntries<String, Integer> wanted = new WantedEntries<>(List.of());
        List<String> services = new ArrayList<>(
                IntStream.range(0, 10_000).mapToObj(i -> "service-" + i).toList());
        derived.update(services).added().forEach(wanted::add);
        wanted.markWritten();

        services.set(7, "new");
        var update = derived.update(services);
        update.added().forEach(wanted::add);
        update.removed().forEach(wanted::remove);

        assertThat(wanted.changed()).isEqualTo(Map.of("new", 10_001));
        assertThat(wanted.obsolete()).containsExactly("service-7");
    }
}
