// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The portable CLI, unpacked on a computer that has Java and neither buildah nor git. */
record PortableCli(Actor user, Path folder) {
    static PortableCli install(Actor user) throws IOException {
        Path folder = Files.createDirectories(user.home().resolve("my tools"));
        Path archive = folder.resolve("statemesh-cli.zip");
        Path script = Path.of(Shell.statemesh()).resolveSibling("product/packages/zip");
        user.shell().run(script.toString(), archive.toString()).succeeded();
        user.shell()
                .run("busybox", "unzip", "-q", archive.toString(), "-d", folder.toString())
                .succeeded();
        Path programs = Files.createDirectory(folder.resolve("path"));
        for (String program : List.of("dirname", "readlink", "uname")) {
            Files.createSymbolicLink(programs.resolve(program), Path.of("/bin/busybox"));
        }
        Files.createSymbolicLink(programs.resolve("statemesh"), Path.of("../statemesh/bin/statemesh"));
        return new PortableCli(user, folder);
    }

    Shell.Result run(String... arguments) {
        return user.shell()
                .with("PATH", folder.resolve("path").toString())
                .with("JAVA_HOME", System.getProperty("java.home"))
                .run(Stream.concat(Stream.of(folder + "/path/statemesh"), Stream.of(arguments))
                        .toList());
    }
}
