// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.Quantities;
import org.jspecify.annotations.Nullable;

/** The fields of a {@link ProjectQuota} that limit disk space. Each has a default for new projects. */
public enum DiskQuota {
    STORAGE("storage", "100Gi"),
    IMAGES("images", "20Gi"),
    EPHEMERAL_STORAGE("ephemeralStorage", "10Gi"),
    API_OBJECTS("apiObjects", "256Mi");

    /** The value of a setting or an option that removes the limit. */
    public static final String UNLIMITED = "none";

    private final String field;
    private final String builtIn;

    DiskQuota(String field, String builtIn) {
        this.field = field;
        this.builtIn = builtIn;
    }

    public String field() {
        return field;
    }

    /** The key of the default in the zone's ConfigMap. */
    public String setting() {
        return "defaultQuota." + field;
    }

    /** Returns a quantity or {@link #UNLIMITED}. A malformed setting gives the built-in default. */
    public String defaultIn(Map<String, String> settings) {
        String value = settings.getOrDefault(setting(), builtIn);
        return value.equals(UNLIMITED) || value.matches(Quantities.PATTERN) ? value : builtIn;
    }

    public @Nullable Quantity of(ProjectQuota quota) {
        return switch (this) {
            case STORAGE -> quota.storage();
            case IMAGES -> quota.images();
            case EPHEMERAL_STORAGE -> quota.ephemeralStorage();
            case API_OBJECTS -> quota.apiObjects();
        };
    }

    /** Returns the spec with the zone's defaults for the limits that it leaves out. */
    public static ProjectSpec withDefaults(ProjectSpec spec, Map<String, String> settings) {
        ProjectQuota given = Objects.requireNonNullElse(spec.quota(), ProjectQuota.NONE);
        ProjectQuota quota = new ProjectQuota(
                given.cpu(),
                given.memory(),
                given.pods(),
                given.applications(),
                given.bandwidth(),
                STORAGE.orDefault(given, settings),
                IMAGES.orDefault(given, settings),
                EPHEMERAL_STORAGE.orDefault(given, settings),
                API_OBJECTS.orDefault(given, settings));
        return spec.withQuota(quota);
    }

    private @Nullable Quantity orDefault(ProjectQuota given, Map<String, String> settings) {
        String value = defaultIn(settings);
        return of(given) != null || value.equals(UNLIMITED) ? of(given) : new Quantity(value);
    }
}
