// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ChangeErrors;
import net.statemesh.api.application.Consent;
import net.statemesh.api.application.LostGuards;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;

/**
 * Refuses a change of an application that has a {@link Loss} which the user has not asked for, before a deploy writes
 * anything. The zone refuses it too, unless the write carries {@link Consent}.
 */
record LossCheck(Applications applications, String application, Set<Loss> accepted) {
    /** A mounted volume or file system, which is the object {@code name} of the API's {@code collection}. */
    private record Store(String kind, String collection, String name, String mountPath) {
        boolean is(Store other) {
            return kind.equals(other.kind) && name.equals(other.name);
        }

        boolean overlaps(Store other) {
            return (mountPath + "/").startsWith(other.mountPath + "/") || other.mountPath.startsWith(mountPath + "/");
        }

        @Override
        public String toString() {
            return "the " + kind + " '" + name + "' at " + mountPath;
        }
    }

    /** @param after may cost a request, and is asked only if the application has something to lose */
    void require(ApplicationSpec before, Supplier<ApplicationSpec> after) {
        if (!accepted.contains(Loss.GUARD)
                && before.entrypoints().stream().anyMatch(entrypoint -> entrypoint.rules() != null)) {
            requireGuards(LostGuards.between(before.entrypoints(), after.get().entrypoints()));
        }
        if (!accepted.contains(Loss.VOLUME) && !stores(before).isEmpty()) {
            requireData(before, after.get());
        }
    }

    /**
     * Returns a copy of a write that the zone will accept. The zone cannot tell whether a store exists, so
     * {@link #require} decides on replaced stores, and must have passed before anything but a dry run is sent.
     *
     * @param after the spec that the write asks for
     */
    ObjectNode withConsent(ObjectNode write, ApplicationSpec before, ApplicationSpec after) {
        ObjectNode copy = write.deepCopy();
        String once = UUID.randomUUID().toString();
        if (accepted.contains(Loss.GUARD)
                && !LostGuards.between(before.entrypoints(), after.entrypoints())
                        .isEmpty()) {
            copy.withObject("/metadata/annotations").put(Consent.REMOVE_GUARDS, once);
        }
        if (!onlyIn(before, after).isEmpty() && !onlyIn(after, before).isEmpty()) {
            copy.withObject("/metadata/annotations").put(Consent.REPLACE_VOLUMES, once);
        }
        return copy;
    }

    /** The lines for the plan of a change that was accepted. */
    List<String> notes(ApplicationSpec before, ApplicationSpec after) {
        return Stream.concat(
                        LostGuards.between(before.entrypoints(), after.entrypoints()).stream()
                                .map(path -> "removes a guard of " + path + ", which then admits more clients"),
                        onlyIn(before, after).stream().map(store -> "unmounts " + store + ", which keeps its data"))
                .map(effect -> "  ! This change " + effect + ".")
                .toList();
    }

    private void requireGuards(List<String> opened) {
        if (!opened.isEmpty()) {
            throw new StateMeshException(
                    ChangeErrors.LOSES_GUARD,
                    "'" + application + "' was not changed, because it would lose a guard.",
                    opened.stream()
                            .map(path ->
                                    path + " would no longer need its password, client certificate or allowed address")
                            .toList(),
                    List.of(
                            "to keep the guard, add its rule to the manifest",
                            "to remove it, deploy with --remove-guards"));
        }
    }

    /** Mounting a store that exists, such as a restored snapshot, is not a loss. A deploy token cannot tell. */
    private void requireData(ApplicationSpec before, ApplicationSpec after) {
        List<String> replacements = onlyIn(before, after).stream()
                .flatMap(old -> onlyIn(after, before).stream()
                        .filter(next -> next.overlaps(old) && exists(old, true) && !exists(next, false))
                        .map(next -> old + " would be unmounted, and " + next + " would start empty"))
                .toList();
        if (!replacements.isEmpty()) {
            throw new StateMeshException(
                    ChangeErrors.REPLACES_VOLUME,
                    "'" + application + "' was not changed, because it would start without its data.",
                    replacements,
                    List.of(
                            "to keep the data, keep the earlier name",
                            "to start empty, deploy with --replace-volumes, or unmount the path first"));
        }
    }

    private boolean exists(Store store, boolean assumed) {
        return ClientErrors.unlessForbidden(
                () -> applications
                        .api()
                        .find(store.collection() + "/" + ApiPaths.encode(store.name()))
                        .isPresent(),
                assumed);
    }

    private List<Store> onlyIn(ApplicationSpec spec, ApplicationSpec other) {
        List<Store> others = stores(other);
        return stores(spec).stream()
                .filter(store -> others.stream().noneMatch(store::is))
                .toList();
    }

    private List<Store> stores(ApplicationSpec spec) {
        String project = applications.project();
        return Stream.concat(
                        spec.volumes().stream()
                                .map(volume -> new Store(
                                        "volume", ApiPaths.claims(project), volume.claim(application), volume.path())),
                        spec.shared().stream()
                                .map(shared -> new Store(
                                        "file system", ApiPaths.fileSystems(project), shared.name(), shared.path())))
                .toList();
    }
}
