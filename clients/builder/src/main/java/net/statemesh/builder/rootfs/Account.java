// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A user of an image, as USER or {@code --chown} names it.
 *
 * @param groups the supplementary groups
 */
public record Account(int uid, int gid, List<Integer> groups, String home) {
    private static final String ID = "\\d{1,9}";

    /**
     * Looks up {@code USER[:GROUP]} in the image's /etc/passwd and /etc/group. A number needs no entry there. Empty
     * text is root.
     */
    public static Account of(String text, RootFolder root) throws IOException {
        String[] names = (text.isEmpty() ? "0" : text).split(":", 2);
        Optional<List<String>> user = find(table(root, "/etc/passwd"), names[0]);
        List<List<String>> groups = table(root, "/etc/group");
        int uid = id(user, names[0], "user");
        String home = user.filter(fields -> fields.size() > 5)
                .map(fields -> fields.get(5))
                .orElse(uid == 0 ? "/root" : "/");
        if (names.length == 2) {
            return new Account(uid, id(find(groups, names[1]), names[1], "group"), List.of(), home);
        }
        String name = user.map(List::getFirst).orElse(":");
        return new Account(
                uid,
                user.map(fields -> fields.get(3))
                        .filter(gid -> gid.matches(ID))
                        .map(Integer::valueOf)
                        .orElse(0),
                groups.stream()
                        .filter(fields -> List.of(fields.get(3).split(",", -1)).contains(name))
                        .map(fields -> Integer.valueOf(fields.get(2)))
                        .toList(),
                home);
    }

    /** As {@link #of}, but a numeric user without a group gets the group with the same number. */
    public static Account owner(String text, RootFolder root) throws IOException {
        return of(text.matches(ID) ? text + ":" + text : text, root);
    }

    private static int id(Optional<List<String>> entry, String name, String kind) throws IOException {
        if (entry.isEmpty() && !name.matches(ID) && !name.equals("root")) {
            throw new IOException("the image has no " + kind + " '" + name + "'");
        }
        return Integer.parseInt(entry.map(fields -> fields.get(2)).orElse(name.equals("root") ? "0" : name));
    }

    private static Optional<List<String>> find(List<List<String>> table, String name) {
        return table.stream()
                .filter(fields -> fields.get(name.matches(ID) ? 2 : 0).equals(name))
                .findFirst();
    }

    private static List<List<String>> table(RootFolder root, String name) throws IOException {
        Path file = root.resolve(name);
        return Files.isRegularFile(file)
                ? new String(Files.readAllBytes(file), UTF_8)
                        .lines()
                        .map(line -> List.of(line.split(":", -1)))
                        .filter(fields -> fields.size() >= 4 && fields.get(2).matches(ID))
                        .toList()
                : List.of();
    }
}
