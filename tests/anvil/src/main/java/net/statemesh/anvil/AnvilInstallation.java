// SPDX-License-Identifier: Apache-2.0
package net.statemesh.anvil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import net.statemesh.machine.SystemProgram;

/** Fetches Foundry's executables through npm, once. Only the package of this platform is installed, and its install script does not run. */
public final class AnvilInstallation {
    private static final String VERSION = "1.7.1";
    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(5);
    private static final Map<String, String> ARCHITECTURES =
            Map.of("amd64", "amd64", "x86_64", "amd64", "aarch64", "arm64");

    private AnvilInstallation() {}

    /** Returns anvil's executable, below a folder that is kept between runs. */
    public static Path program(Path cache) throws IOException, InterruptedException {
        return install(cache, "anvil");
    }

    /** Returns the executable of cast, Foundry's Ethereum client. */
    public static Path cast(Path cache) throws IOException, InterruptedException {
        return install(cache, "cast");
    }

    private static synchronized Path install(Path cache, String tool) throws IOException, InterruptedException {
        String name = packageName(tool);
        Path folder = cache.resolve(tool + "-" + VERSION);
        Path program =
                folder.resolve("node_modules").resolve(name).resolve("bin").resolve(tool);
        if (!Files.isExecutable(program)) {
            Files.createDirectories(folder);
            run(List.of(
                    "npm",
                    "install",
                    "--ignore-scripts",
                    "--no-save",
                    "--no-audit",
                    "--no-fund",
                    "--prefix",
                    folder.toString(),
                    name + "@" + VERSION));
        }
        if (!Files.isExecutable(program)) {
            throw new IOException("npm has installed " + name + ", yet there is no program " + program);
        }
        return program;
    }

    private static String packageName(String tool) throws IOException {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String architecture = ARCHITECTURES.get(System.getProperty("os.arch"));
        if (!system.equals("linux") || architecture == null) {
            throw new IOException("anvil is fetched for Linux on amd64 and arm64 only; this is " + system + " on "
                    + System.getProperty("os.arch"));
        }
        return "@foundry-rs/" + tool + "-linux-" + architecture;
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        SystemProgram.Result ended =
                SystemProgram.of(command).limit(INSTALL_LIMIT).run();
        if (!ended.succeeded()) {
            String how = ended.late() ? " has not ended within " + INSTALL_LIMIT : " ended with " + ended.exitCode();
            throw new IOException(String.join(" ", command) + how + ": " + ended.output());
        }
    }
}
