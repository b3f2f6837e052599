// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags of {@code apps deploy} that say how a file is read. */
final class FileFlags {
    @Option(names = "--profile", paramLabel = "NAME", description = "Of a compose file: also these services.")
    List<String> profiles = new ArrayList<>();
}
