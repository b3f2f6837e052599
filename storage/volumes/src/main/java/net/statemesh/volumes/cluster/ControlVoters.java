// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import org.jspecify.annotations.Nullable;

/**
 * Plans the directory of a zone in which exactly the control machines vote. Pure.
 *
 * @param addresses the address of each control machine, by the name of its storage service
 */
record ControlVoters(NavigableMap<String, String> addresses, String controllerAddress) {
    /** @param generation the current time in milliseconds, which no earlier catalog of the zone had */
    Directory found(long generation) {
        List<Voter> all = addresses.keySet().stream()
                .flatMap(name -> locator().located(name).stream())
                .toList();
        return new Directory(all, all, true, controllerAddress, generation);
    }

    /**
     * A machine that is only down still counts. The catalog is lost when so many were removed that no majority can
     * return.
     */
    boolean hasLostCatalog(Directory directory) {
        return Stream.of(directory.voters(), directory.next())
                .anyMatch(voters -> 2
                                * voters.stream()
                                        .map(Voter::node)
                                        .filter(addresses::containsKey)
                                        .count()
                        <= voters.size());
    }

    /** @param zone what the catalog's leader has reported since the last call, if anything */
    Directory after(Directory before, @Nullable View zone) {
        return zone == null ? locator().moved(before) : locator().after(before, zone, next(zone));
    }

    /** Changes one voter at a time, and adds a machine only once its service runs. */
    private List<String> next(View zone) {
        NavigableSet<String> next = new TreeSet<>(zone.voters());
        next.stream()
                .filter(name -> !addresses.containsKey(name))
                .findFirst()
                .ifPresentOrElse(
                        next::remove,
                        () -> addresses.keySet().stream()
                                .filter(name ->
                                        !next.contains(name) && zone.reports().containsKey(name))
                                .findFirst()
                                .ifPresent(next::add));
        return List.copyOf(next);
    }

    private DirectoryPlan locator() {
        return new DirectoryPlan(addresses, controllerAddress);
    }
}
