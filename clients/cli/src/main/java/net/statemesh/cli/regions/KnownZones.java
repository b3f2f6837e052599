// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.text.Nearest;
import net.statemesh.cli.yaml.YamlTree;
import net.statemesh.directory.RegionErrors;
import net.statemesh.machine.Json;

/** The zones that this user has credentials for: logins, local zones, and the other zones of a local region. It reads only files. */
public final class KnownZones {
    private static final String ADMINISTRATOR = "admin";

    /** A folder with credentials for one zone. Several folders can have the same zone name. */
    public record Known(String name, String user, Path folder, boolean login, boolean current) {}

    private final List<Known> all;

    public KnownZones(Session session) {
        ZoneContext context = session.context();
        Optional<Path> current = context.isLoggedIn() || context.data().isPresent()
                ? Optional.of(real(context.credentialsFolder()))
                : Optional.empty();
        Path home = ZoneContext.fileIn(session.environment().home()).resolveSibling("");
        Set<Path> folders = new LinkedHashSet<>(current.stream().toList());
        context.data().ifPresent(data -> folders.add(Path.of(data.value())));
        folders.addAll(children(home));
        folders.addAll(children(home.resolve("logins")));
        List.copyOf(folders)
                .forEach(folder -> json(folder.resolve("region/region.json"))
                        .path("folders")
                        .forEach(member -> folders.add(Path.of(member.asText()))));
        all = folders.stream()
                .map(KnownZones::real)
                .distinct()
                .flatMap(folder -> describe(folder, current.equals(Optional.of(folder))).stream())
                .sorted(Comparator.comparing(Known::name).thenComparing(Known::user))
                .toList();
    }

    /** Refuses to act with stored credentials when the caller has supplied a deploy token, which is valid in one zone. */
    public static KnownZones forFlag(Session session, String flag) {
        if (session.options().data() == null
                && !session.environment()
                        .variables()
                        .getOrDefault(DeployToken.VARIABLE, "")
                        .isBlank()) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    flag + " cannot be combined with " + DeployToken.VARIABLE + ", which already selects a zone.",
                    "leave out " + flag);
        }
        return new KnownZones(session);
    }

    public List<Known> all() {
        return all;
    }

    public List<String> names() {
        return all.stream().map(Known::name).distinct().toList();
    }

    /** Finds {@code ZONE} or {@code USER@ZONE}. Among several credentials, the current ones win, and then those of the current user. */
    public Known require(String name) {
        List<Known> found = all.stream()
                .filter(each -> name.equals(each.name) || name.equals(each.user + "@" + each.name))
                .toList();
        if (found.isEmpty()) {
            throw new StateMeshException(
                    RegionErrors.UNKNOWN,
                    "You have no credentials for a zone '" + name + "'.",
                    Nearest.didYouMean(name, names()),
                    List.of("statemesh zones list", "statemesh login"));
        }
        String user =
                all.stream().filter(Known::current).map(Known::user).findFirst().orElse("");
        return Stream.<Predicate<Known>>of(Known::current, each -> each.user.equals(user), _ -> true)
                .map(preferred -> found.stream().filter(preferred).toList())
                .filter(matches -> matches.size() == 1)
                .map(List::getFirst)
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        RegionErrors.INVALID,
                        "You have several credentials for zone '" + name + "'.",
                        found.stream()
                                .map(each -> each.user + "@" + each.name + " in " + each.folder)
                                .toList(),
                        List.of("name them as USER@ZONE, or with --data DIR")));
    }

    private static Optional<Known> describe(Path folder, boolean current) {
        if (!Files.isReadable(folder.resolve("kubeconfig"))) {
            return Optional.empty();
        }
        try {
            String zone = YamlTree.parse(Files.readString(folder.resolve("kubeconfig")), "kubeconfig").stream()
                    .map(tree -> tree.value().at("/clusters/0/name").asText())
                    .findFirst()
                    .orElse("");
            boolean login = Files.isRegularFile(folder.resolve("login"));
            return Optional.of(new Known(
                            json(folder.resolve("zone.json")).path("name").asText(zone),
                            login ? Files.readString(folder.resolve("login")).strip() : ADMINISTRATOR,
                            folder,
                            login,
                            current))
                    .filter(known -> !known.name.isEmpty());
        } catch (IOException | StateMeshException _) {
            return Optional.empty();
        }
    }

    private static JsonNode json(Path file) {
        try {
            return Json.standard().readTree(file.toFile());
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    private static List<Path> children(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException _) {
            return folder;
        }
    }
}
