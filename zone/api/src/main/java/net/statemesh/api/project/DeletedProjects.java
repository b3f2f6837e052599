// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.UserNames;
import org.jspecify.annotations.Nullable;

/**
 * The record of deleted projects. Cached images, metrics and other projects' grants
 * refer to a project by name, so the name must not pass to another owner.
 *
 * @param data the ConfigMap's entries: {@code UNIX_SECONDS KIND OWNER} by project name
 */
public record DeletedProjects(Map<String, String> data) {
    public static final String CONFIG_MAP = "deleted-projects";
    public static final String PATH = "/api/v1/namespaces/" + SystemNames.NAMESPACE + "/configmaps/" + CONFIG_MAP;

    /** With this annotation, an administrator lets a Project take a retired name. */
    public static final String REUSE = ApiGroup.GROUP + "/reuse-name";

    /** A deleted project's volumes take up space for this long. */
    public static final Duration RECENT = Duration.ofDays(7);

    /** The longest entries then still fit into a ConfigMap. */
    static final int MAX_ENTRIES = 3000;

    private static final String SELF_SERVICE = "self-service";
    private static final String NOBODY = "?";

    private record Entry(long seconds, boolean selfService, String owner) {
        /** A malformed entry retires the name for everybody. */
        static Entry parse(String text) {
            String[] parts = text.split(" ", 3);
            return parts.length == 3 && parts[0].matches("\\d{1,18}")
                    ? new Entry(Long.parseLong(parts[0]), parts[1].equals(SELF_SERVICE), parts[2])
                    : new Entry(0, false, NOBODY);
        }
    }

    public DeletedProjects {
        data = Map.copyOf(data);
    }

    public boolean isRetired(String name, @Nullable String owner) {
        String entry = data.get(name);
        return entry != null && !Entry.parse(entry).owner().equals(canonical(owner));
    }

    /** Returns the entry with its name retired for everybody, if it is one of this owner. */
    public static Optional<String> withoutOwner(String entry, String owner) {
        return Entry.parse(entry).owner().equals(owner)
                ? Optional.of(entry.substring(0, entry.length() - owner.length()) + NOBODY)
                : Optional.empty();
    }

    /** Returns the owner of each self-service project that was deleted recently. */
    public List<String> recentSelfServiceOwners(Instant now) {
        return data.values().stream()
                .map(Entry::parse)
                .filter(entry -> entry.selfService()
                        && entry.seconds() > now.minus(RECENT).getEpochSecond())
                .map(Entry::owner)
                .toList();
    }

    /** A full record drops its oldest self-service entries first, so that users cannot push other names out. */
    public DeletedProjects with(String name, @Nullable String owner, boolean selfService, Instant deleted) {
        Map<String, String> next = new HashMap<>(data);
        next.put(
                name,
                deleted.getEpochSecond() + " " + (selfService ? SELF_SERVICE : "assigned") + " " + canonical(owner));
        Comparator<Entry> order =
                Comparator.comparing((Entry entry) -> !entry.selfService()).thenComparingLong(Entry::seconds);
        while (next.size() > MAX_ENTRIES) {
            next.remove(Collections.min(
                            next.entrySet(), Comparator.comparing(each -> Entry.parse(each.getValue()), order))
                    .getKey());
        }
        return new DeletedProjects(next);
    }

    private static String canonical(@Nullable String owner) {
        return owner == null ? "" : UserNames.canonical(owner);
    }
}
