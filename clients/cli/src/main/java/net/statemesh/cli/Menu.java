// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** Merges the commands of the catalog with those of the launcher. */
final class Menu {
    private Menu() {}

    /**
     * Returns this module's commands and {@code more}. Groups of the same name are merged, and lose their {@code alone}
     * command. In any other name clash, {@code more} wins.
     */
    static List<CommandEntry> with(List<CommandEntry> more) {
        Map<String, CommandEntry> all = new LinkedHashMap<>();
        for (List<CommandEntry> source : List.of(more, own())) {
            source.forEach(entry -> all.merge(entry.name(), entry, Menu::merged));
        }
        return List.copyOf(all.values());
    }

    private static List<CommandEntry> own() {
        return ServiceLoader.load(CommandCatalog.class, Menu.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .commands();
    }

    private static CommandEntry merged(CommandEntry first, CommandEntry second) {
        if (first instanceof CommandEntry.Group one && second instanceof CommandEntry.Group other) {
            List<CommandEntry> verbs = new ArrayList<>(other.verbs());
            verbs.addAll(one.verbs());
            return new CommandEntry.Group(other.name(), other.summary(), verbs);
        }
        return first;
    }
}
