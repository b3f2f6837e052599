// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.cli.source.git.GitCheckout;

/** Where the files of an application are: in a folder, or in a commit. */
sealed interface Sources {
    /** For an application that is given none. */
    String name();

    /** Gives their folder; {@code work} is an empty one, which is removed after the build. */
    Path fetch(Path work, Console console) throws IOException;

    record Folder(Path path) implements Sources {
        @Override
        public String name() {
            return nameFrom(Objects.toString(path.toAbsolutePath().normalize().getFileName(), ""));
        }

        @Override
        public Path fetch(Path work, Console console) {
            return path;
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    record Commit(GitAddress address) implements Sources {
        @Override
        public String name() {
            return nameFrom(address.name());
        }

        @Override
        public Path fetch(Path work, Console console) throws IOException {
            GitCheckout checkout = GitCheckout.fetch(address, work);
            console.done("commit   " + checkout.commit() + "  " + address.url());
            return checkout.folder();
        }

        @Override
        public String toString() {
            return address.toString();
        }
    }

    /** {@code My_Café.v2} becomes {@code my-cafe-v2}. */
    private static String nameFrom(String folder) {
        String name = java.text.Normalizer.normalize(folder, java.text.Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        if (name.isEmpty() || name.length() > Hostnames.MAX_APPLICATION_NAME_LENGTH) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "NAME is missing, and '" + folder + "' does not yield one: a name has 1 to "
                            + Hostnames.MAX_APPLICATION_NAME_LENGTH + " of a-z, 0-9 and -.",
                    List.of(),
                    List.of("statemesh deploy NAME --path DIR", "statemesh deploy NAME --git URL"));
        }
        return name;
    }
}
