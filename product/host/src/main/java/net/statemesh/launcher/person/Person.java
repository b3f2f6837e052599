// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.FileOwner;

/**
 * Somebody who has root do something: with {@code sudo}, {@code doas} or {@code pkexec}.
 *
 * @param tool the command he does it with
 * @param home as the machine's user database has it
 */
public record Person(String tool, int user, int group, Path home) {
    private static final int FIELDS = 7;

    /** Whom this process, which runs as root, works for; empty where root works for himself. */
    public static Optional<Person> behindRoot(Map<String, String> variables) {
        return behindRoot(variables, Person::entry);
    }

    /** @param entries of the user database, passwd(5), by number or name */
    static Optional<Person> behindRoot(Map<String, String> variables, Function<String, String> entries) {
        return Stream.of(
                        Map.entry("sudo", "SUDO_UID"),
                        Map.entry("doas", "DOAS_USER"),
                        Map.entry("pkexec", "PKEXEC_UID"))
                .filter(tool -> !variables.getOrDefault(tool.getValue(), "").isEmpty())
                .findFirst()
                .flatMap(tool -> parsed(tool.getKey(), entries.apply(variables.get(tool.getValue()))))
                .filter(person -> person.user != 0);
    }

    private static String entry(String key) {
        Command.Result found = Command.attempt(List.of("getent", "passwd", key));
        return found.succeeded() ? found.output() : "";
    }

    private static Optional<Person> parsed(String tool, String entry) {
        String[] fields = entry.strip().split(":", -1);
        return fields.length == FIELDS && fields[5].startsWith("/")
                ? Optional.of(
                        new Person(tool, Integer.parseInt(fields[2]), Integer.parseInt(fields[3]), Path.of(fields[5])))
                : Optional.empty();
    }

    /** A command as this person would run it, for files that are his. */
    public List<String> command(List<String> words) {
        List<String> command = new ArrayList<>(
                List.of("setpriv", "--reuid=" + user, "--regid=" + group, "--init-groups", "env", "HOME=" + home));
        command.addAll(words);
        return command;
    }

    /** Makes a folder that he alone may look into, and those above it that are missing; one that is there stays as it is. */
    public void makeFolder(Path folder) throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path each = folder; each != null && !Files.exists(each); each = each.getParent()) {
            missing.push(each);
        }
        for (Path each : missing) {
            Files.createDirectory(
                    each, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            own(each);
        }
    }

    /** Whether a place, named without symbolic links, is below his home folder. */
    public boolean hasAtHome(Path place) throws IOException {
        return Files.exists(home) && place.startsWith(home.toRealPath());
    }

    /** Makes something his that root has made for him. */
    public void own(Path path) throws IOException {
        if (Files.exists(path) && FileOwner.isRoots(path)) {
            FileOwner.give(path, user, group);
        }
    }
}
