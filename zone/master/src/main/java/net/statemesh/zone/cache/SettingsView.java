// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.region.RegionNames;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current zone settings. If their ConfigMap is deleted or malformed, the last valid settings stay in force. */
public final class SettingsView implements Supplier<ZoneSettings> {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsView.class);

    private final List<Consumer<ZoneSettings>> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<ZoneSettings> first = new CompletableFuture<>();
    private volatile @Nullable ZoneSettings current;
    private volatile Optional<String> regionalDomain = Optional.empty();

    /**
     * Creates the view.
     *
     * @param changed receives each change after the first valid settings
     */
    public SettingsView(ZoneCache cache, Consumer<ZoneSettings> changed) {
        listeners.add(changed);
        cache.settings().addEventHandler(ChangeHandler.of(this::take, this::gone));
    }

    /** Registers a listener for changes after the first valid settings. */
    public void onChange(Runnable listener) {
        listeners.add(_ -> listener.run());
    }

    /** Completes with the first valid settings. */
    public CompletableFuture<ZoneSettings> first() {
        return first.copy();
    }

    /** Fails before {@link #first()} has completed. */
    @Override
    public ZoneSettings get() {
        return Optional.ofNullable(current)
                .orElseThrow(() -> new IllegalStateException("the zone's settings have not been read yet"));
    }

    /** Returns {@code REGION.DOMAIN} if the zone belongs to a region. */
    public Optional<String> regionalDomain() {
        return regionalDomain;
    }

    private void take(ConfigMap configMap) {
        try {
            ZoneSettings read = ZoneSettings.from(configMap);
            ZoneSettings before = current;
            current = read;
            regionalDomain = Optional.ofNullable(configMap.getData().get(RegionNames.SETTING))
                    .map(region -> region + "." + read.domain());
            if (before == null) {
                first.complete(read);
            } else if (!before.equals(read)) {
                LOG.info("settings={} replace={}", read, before);
                listeners.forEach(listener -> listener.accept(read));
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("the zone's settings are malformed; {}: {}", effect(), e.getMessage());
        }
    }

    private void gone(ConfigMap configMap) {
        LOG.warn("ConfigMap {}/{} was deleted; {}", SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP, effect());
    }

    private String effect() {
        return current == null ? "no controller starts until they are valid" : "the last valid settings stay in force";
    }
}
