// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import net.statemesh.datapath.changes.Delta;
import org.junit.jupiter.api.Test;

class PerServiceTest {
    private final LeanStore<Service> services = new LeanStore<>();
    private final LeanStore<EndpointSlice> slices = new LeanStore<>();
    private final AtomicInteger reads = new AtomicInteger();

    @Test
    void oneChangeAmongTenThousandServicesReadsOnlyThatService() {
        for (int i = 0; i < 10_000; i++) {
            put(services, service("s" + i));
            put(slices, slice("slice" + i, "s" + i, 1));
        }
        PerService<String> described = new PerService<>(PerServiceTest::describe);
        assertThat(described.update(services, slices, "").added()).hasSize(10_000);

        put(slices, slice("slice7", "s7", 2));
        reads.set(0);

        assertThat(described.update(services, slices, "")).isEqualTo(new Delta<>(List.of("s7 [2]"), List.of("s7 [1]")));
        assertThat(reads).hasValueLessThan(5);
    }

    @Test
    void deltasAddUpToTheCurrentServicesDespiteFailuresAndOtherSources() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            AtomicBoolean fails = new AtomicBoolean();
            PerService<String> described = new PerService<>((service, own) -> {
                if (fails.get()) {
                    throw new IllegalStateException("malformed");
                }
                return describe(service, own);
            });
            List<String> sum = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                change(random);
                fails.set(random.nextInt(5) == 0);
                Supplier<List<EndpointSlice>> source =
                        random.nextInt(5) == 0 ? () -> slices.values().toList() : slices;
                try {
                    Delta<String> delta = described.update(services, source, step / 10);
                    delta.removed().forEach(gone -> assertThat(sum.remove(gone)).isTrue());
                    sum.addAll(delta.added());
                    assertThat(sum).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected());
                } catch (IllegalStateException _) {
                    assertThat(fails).isTrue();
                }
            }
        }
    }

    private void change(Random random) {
        String service = "s" + random.nextInt(4);
        String slice = "slice" + random.nextInt(6);
        switch (random.nextInt(5)) {
            case 0 -> services.remove("team/" + service);
            case 1 -> slices.remove("team/" + slice);
            case 2 -> put(services, service(service));
            default -> put(slices, slice(slice, service, random.nextInt(3)));
        }
    }

    private List<String> expected() {
        return services.values()
                .map(service -> describe(
                        service,
                        slices.values()
                                .filter(slice -> slice.getMetadata()
                                        .getLabels()
                                        .containsValue(service.getMetadata().getName()))
                                .toList()))
                .toList();
    }

    private static String describe(Service service, List<EndpointSlice> own) {
        return service.getMetadata().getName() + " "
                + own.stream()
                        .map(slice -> slice.getMetadata().getGeneration())
                        .sorted()
                        .toList();
    }

    private static <T extends HasMetadata> void put(LeanStore<T> store, T object) {
        store.put(store.getKey(object), object);
    }

    private Service service(String name) {
        Service service = new Service() {
            @Override
            public ObjectMeta getMetadata() {
                reads.incrementAndGet();
                return super.getMetadata();
            }
        };
        service.setMetadata(metadata(name).build());
        return service;
    }

    private static EndpointSlice slice(String name, String service, long generation) {
        return new EndpointSliceBuilder()
                .withMetadata(metadata(name)
                        .withGeneration(generation)
                        .addToLabels("kubernetes.io/service-name", service)
                        .build())
                .withAddressType("IPv4")
                .build();
    }

    private static ObjectMetaBuilder metadata(String name) {
        return new ObjectMetaBuilder().withNamespace("team").withName(name);
    }
}
