// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;

/** The changes that commands make to the settings of an existing zone. Pure. */
public final class SettingChanges {
    private SettingChanges() {}

    /** Changes values by their keys in the zone's ConfigMap. */
    public static ZoneSettings apply(ZoneSettings settings, Map<String, String> changes) {
        return validated(() -> ZoneSettings.from(
                settings.toConfigMap().edit().addToData(changes).build()));
    }

    /** Turns the rejection of a value into an error for users. */
    public static ZoneSettings validated(Supplier<ZoneSettings> settings) {
        try {
            return settings.get();
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    LauncherErrors.BAD_SETTING,
                    "the zone settings are invalid.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("statemesh zone create --help"),
                    e);
        }
    }

    /** If the zone's chain is that of {@code from}, names the successor's instead, or turns elections off if the successor has none. */
    public static ZoneSettings movingChain(ZoneSettings settings, ControlMember from, ControlRecord successor) {
        return settings.chain().equals(from.chainUrl())
                ? apply(
                        settings,
                        Map.of("chain", successor.ownChain() ? successor.self().chainUrl() : ""))
                : settings;
    }

    /** Makes the routers' published addresses follow the control machines, unless the administrator has set others, such as a load balancer's. */
    public static ZoneSettings following(ZoneSettings settings, List<ControlMember> before, List<ControlMember> after) {
        boolean follows = before.stream()
                .map(ControlMember::address)
                .toList()
                .containsAll(settings.edge().addresses());
        return follows
                ? apply(
                        settings,
                        Map.of(
                                "addresses",
                                after.stream().map(ControlMember::address).collect(Collectors.joining(","))))
                : settings;
    }
}
