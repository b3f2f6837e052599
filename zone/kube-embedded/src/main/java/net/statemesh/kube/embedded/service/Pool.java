// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.store.Change;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/** Things of which no two Services may have the same. One is here before its Service is stored, and goes when that has it no longer. */
final class Pool<T> {

    private final Set<T> taken = ConcurrentHashMap.newKeySet();
    private final Function<JsonNode, Set<T>> ofService;

    /** @param ofService what the specification of a Service holds */
    Pool(ObjectStore store, Function<JsonNode, Set<T>> ofService) {
        this.ofService = ofService;
        store.listAndSubscribe(
                "services",
                "",
                present -> {
                    present.objects().forEach(each -> taken.addAll(held(each)));
                    return true;
                },
                this::changed);
    }

    void changed(Change change) {
        StoredObject previous = change.previous();
        Set<T> now = change.removed() ? Set.of() : held(change.object());
        if (previous != null) {
            held(previous).stream().filter(each -> !now.contains(each)).forEach(taken::remove);
        }
        taken.addAll(now);
    }

    private Set<T> held(StoredObject service) {
        return ofService.apply(service.tree().path("spec"));
    }

    /**
     * Runs a write that needs some; they are given back unless it is stored.
     *
     * @param choose is given what takes one, and answers false for one that another has
     */
    ObjectNode during(ResourceCall call, Consumer<Predicate<T>> choose, Supplier<ObjectNode> write) {
        List<T> mine = new ArrayList<>();
        try {
            choose.accept(wanted -> taken.add(wanted) && mine.add(wanted));
            ObjectNode written = write.get();
            if (!call.dryRun()) {
                mine.clear();
            }
            return written;
        } finally {
            mine.forEach(taken::remove);
        }
    }

    /** From anywhere among {@code size}: whoever remembers that of a Service that is gone should not meet the next one there. */
    static <T> Optional<T> any(int size, IntFunction<T> numbered, Predicate<T> take) {
        int start = ThreadLocalRandom.current().nextInt(size);
        for (int i = 0; i < size; i++) {
            T next = numbered.apply((start + i) % size);
            if (take.test(next)) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }
}
