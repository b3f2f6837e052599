// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import java.text.Normalizer;
import java.util.Locale;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.source.git.GitAddress;

/** Where source code is. {@code toString} describes it for messages, without credentials. */
public sealed interface BuildSource {
    /** The name for an application that was given none. */
    String name();

    record Git(GitAddress address) implements BuildSource {
        @Override
        public String name() {
            return nameFrom(address.name());
        }

        @Override
        public String toString() {
            return address.toString();
        }
    }

    /** Files that the caller has, on its disk or in memory. */
    non-sealed interface Folder extends BuildSource {
        /** Selects the files that a builder on another machine needs. */
        SourceArchive archive(BuildRequest request);
    }

    /** {@code My_Café.v2} becomes {@code my-cafe-v2}. */
    static String nameFrom(String folder) {
        String name = Normalizer.normalize(folder, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        if (name.isEmpty() || name.length() > Hostnames.MAX_APPLICATION_NAME_LENGTH) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "NAME is missing, and '" + folder + "' does not yield one: a name has 1 to "
                            + Hostnames.MAX_APPLICATION_NAME_LENGTH + " of a-z, 0-9 and -.",
                    "statemesh deploy NAME --path DIR",
                    "statemesh deploy NAME --git URL");
        }
        return name;
    }
}
