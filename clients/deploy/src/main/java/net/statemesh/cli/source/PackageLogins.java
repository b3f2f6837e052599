// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The credentials for package registries that a project keeps in the configuration files of its package managers. */
final class PackageLogins {
    private static final Pattern FILES = Pattern.compile("(.*/)?(\\.npmrc|\\.yarnrc(\\.yml)?|\\.?bunfig\\.toml)");

    /** A line with a token or a password. It means the same to Java and to {@code sed -E}. */
    private static final String LOGIN = "_auth|_password|npmAuth(Token|Ident)|(token|password|key) *=|https?:..[^@ ]+@";

    private static final Pattern LOGIN_PATTERN = Pattern.compile(LOGIN);

    /** Composer's file has nothing but credentials. */
    private static final String COMPOSER = "auth.json";

    private PackageLogins() {}

    /** Returns the command that removes them and keeps the other settings, or an empty string if there are none. */
    static String removal(SourceFiles files) {
        List<String> withLogin = files.paths().stream()
                .filter(FILES.asMatchPredicate())
                .filter(path -> files.text(path).lines().anyMatch(PackageLogins::isLiteralLogin))
                .toList();
        String paths = withLogin.stream().map(path -> Shell.quoted("./" + path)).collect(Collectors.joining(" "));
        return Recipe.chain(
                withLogin.isEmpty() ? "" : "sed -i -E " + Shell.quoted("/" + LOGIN + "/d") + " " + paths,
                files.has(COMPOSER) && files.has("composer.json") ? "rm " + COMPOSER : "");
    }

    /** A line that takes its value from a variable reveals nothing. */
    private static boolean isLiteralLogin(String line) {
        return LOGIN_PATTERN.matcher(line).find() && !line.contains("${");
    }
}
