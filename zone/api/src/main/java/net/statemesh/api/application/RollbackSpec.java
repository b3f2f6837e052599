// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import org.jspecify.annotations.Nullable;

/**
 * The spec that a rollback writes, whether a user or the master starts it. The code and its settings come from the
 * earlier release. The scale, the schedules, the guards and the storage stay as they are. A guard or a store that only
 * the earlier release has returns with it, because its code may rely on them. A variable that has become a secret
 * stays one.
 */
public final class RollbackSpec {
    private final ApplicationSpec current;
    private final ApplicationSpec earlier;

    private RollbackSpec(ApplicationSpec current, ApplicationSpec earlier) {
        this.current = current;
        this.earlier = earlier;
    }

    public static ApplicationSpec of(ApplicationSpec current, ApplicationSpec earlier) {
        return new RollbackSpec(current, earlier).spec();
    }

    private ApplicationSpec spec() {
        return SecretVariables.concealed(earlier, current).operatedAs(current).toBuilder()
                .schedules(current.schedules())
                .entrypoints(entrypoints())
                .access(current.access() == null ? earlier.access() : current.access())
                .egress(current.egress() == null ? earlier.egress() : current.egress())
                .volumes(stores(ApplicationSpec::volumes, Mounts.Volume::path, Mounts.Volume::name))
                .shared(stores(ApplicationSpec::shared, Mounts.Shared::path, Mounts.Shared::name))
                .scratch(besideStores(earlier.scratch(), Mounts.Scratch::path))
                .files(besideStores(earlier.files(), Mounts.File::path))
                .secrets(besideStores(earlier.secrets(), Mounts.Secret::path))
                .build();
    }

    /** The current stores of a kind, and the earlier ones whose name and path are free, in the earlier order. */
    private <T> List<T> stores(
            Function<ApplicationSpec, List<T>> kind, Function<T, String> path, Function<T, String> name) {
        List<T> kept = kind.apply(current);
        List<T> before = kind.apply(earlier);
        List<String> order = before.stream().map(path).toList();
        Stream<T> returning = besideStores(before, path).stream()
                .filter(store -> kept.stream().map(name).noneMatch(name.apply(store)::equals));
        // The order is part of the revision, so another one would replace replicas that still serve.
        return Stream.concat(kept.stream(), returning)
                .sorted(Comparator.comparingInt(
                        store -> order.contains(path.apply(store)) ? order.indexOf(path.apply(store)) : order.size()))
                .toList();
    }

    private <T> List<T> besideStores(List<T> mounts, Function<T, String> path) {
        List<String> taken = Stream.concat(
                        current.volumes().stream().map(Mounts.Volume::path),
                        current.shared().stream().map(Mounts.Shared::path))
                .toList();
        return mounts.stream()
                .filter(mount -> !taken.contains(path.apply(mount)))
                .toList();
    }

    private List<Entrypoint> entrypoints() {
        List<Entrypoint> all = new ArrayList<>(
                earlier.entrypoints().stream().map(this::guarded).toList());
        for (Entrypoint now : current.entrypoints()) {
            if (LostGuards.isGuarded(now) && all.stream().noneMatch(now::collidesWith)) {
                earlierPort(now).map(now::withPort).ifPresent(all::add);
            }
        }
        return all;
    }

    /** Gives an earlier entrypoint the guards that its traffic has now. */
    private Entrypoint guarded(Entrypoint then) {
        Entrypoint now = LostGuards.serving(current.entrypoints(), then).orElse(then);
        if (now.speaks() != then.speaks() && LostGuards.isGuarded(now)) {
            return now.withPort(then.port()); // The earlier protocol may not support the guard.
        }
        ObjectNode rules = tree(then.rules());
        ObjectNode present = tree(now.rules());
        if (!present.path("public").asBoolean() && rules.path("public").asBoolean()) {
            rules.remove("public");
        }
        rules.setAll(present.retain(LostGuards.RULES));
        return rules.equals(tree(then.rules())) ? then : then.withRules(RulesJson.read(rules.toString()));
    }

    /** The port on which the earlier code would serve this entrypoint, or empty if it has none to expose. */
    private Optional<Integer> earlierPort(Entrypoint now) {
        boolean declared = earlier.containers().stream()
                .flatMap(container -> container.ports().stream())
                .anyMatch(port -> now.port().equals(port.port())
                        && port.protocol() == now.speaks().transport());
        return declared
                ? Optional.of(now.port())
                : Stream.concat(LostGuards.serving(earlier.entrypoints(), now).stream(), earlier.entrypoints().stream())
                        .filter(then -> then.speaks() == Entrypoint.Protocol.HTTP && now.speaks() == then.speaks())
                        .map(Entrypoint::port)
                        .findFirst();
    }

    private static ObjectNode tree(@Nullable RouteRules rules) {
        return RulesJson.tree(Objects.requireNonNullElse(rules, RouteRules.NONE));
    }
}
