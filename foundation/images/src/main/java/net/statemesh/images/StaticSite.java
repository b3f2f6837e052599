// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;

/**
 * Builds an image that serves a folder with {@link WebServer} on port {@value #PORT} as an unprivileged user. catatonit
 * is its init process, so that it stops promptly. Folders serve {@code index.html}, and missing paths serve
 * {@code 404.html} if it exists, or {@code index.html} for a single-page site.
 */
public final class StaticSite {
    public static final int PORT = 8080;

    private static final Path BUSYBOX = Path.of("/bin/busybox");
    /** Errors list all packages, so that one installation is enough. */
    static final String PACKAGES = "busybox-static " + PauseImage.CATATONIT_PACKAGE + " " + WebServer.PACKAGE;

    private static final String ROOT = "srv/www";
    private static final String USER = "65532:65532";
    /** The tools that exec, terminals and file copies need, and a few for debugging. */
    private static final List<String> TOOLS =
            List.of("sh", "tar", "cat", "env", "grep", "id", "ls", "ps", "sleep", "top", "wget");

    private StaticSite() {}

    /** Packs {@code folder}, which must have an index.html. Hidden files except .well-known are omitted. */
    public static OciImage build(Path folder) {
        return describe(folder, SiteOptions.DEFAULTS).build();
    }

    /** Describes the same image without packing it, so that it can be streamed layer by layer. */
    public static ImageBuilder describe(Path folder, SiteOptions options) {
        SiteFolder site = read(folder, options);
        ImageBuilder image = new ImageBuilder()
                .file("bin/busybox", HostProgram.statically(BUSYBOX, PACKAGES), 0755)
                .file("bin/init", HostProgram.statically(PauseImage.CATATONIT, PACKAGES), 0755)
                .file("etc/passwd", text("site:x:65532:65532:site:/:/bin/false\n"), 0644)
                .file("etc/group", text("site:x:65532:\n"), 0644)
                .directory("tmp", 01777);
        TOOLS.forEach(tool -> image.link("bin/" + tool, "busybox"));
        WebServer.addTo(image);
        SiteLayers.of(site, ROOT).forEach(image::layer);
        List<String> entrypoint = new ArrayList<>(List.of("/bin/init", "--"));
        entrypoint.addAll(WebServer.command(options));
        return image.entrypoint(entrypoint.toArray(String[]::new))
                .expose(PORT)
                .user(USER)
                .workingDirectory("/" + ROOT);
    }

    /** Throws if the folder could not be packed. It needs none of the programs that go into the image. */
    public static void check(Path folder, SiteOptions options) {
        read(folder, options);
    }

    /** The executables and libraries of this machine that go into the image. Throws if one is missing. */
    public static List<Path> hostFiles() {
        List<Path> files = new ArrayList<>(List.of(
                HostProgram.statically(BUSYBOX, PACKAGES), HostProgram.statically(PauseImage.CATATONIT, PACKAGES)));
        files.addAll(WebServer.hostFiles());
        return files;
    }

    private static SiteFolder read(Path folder, SiteOptions options) {
        SiteFolder site = SiteFolder.read(folder, options.withheld());
        if (!site.files().containsKey("index.html")) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "'" + folder + "' has no index.html and no Dockerfile.",
                    List.of(site.files().isEmpty() ? "the folder is empty" : firstNames(site)),
                    List.of("add an index.html to deploy it as a static site", "add a Dockerfile to have it built"));
        }
        return site;
    }

    private static String firstNames(SiteFolder site) {
        List<String> names = site.files().keySet().stream().limit(5).toList();
        return "found " + site.files().size() + " files: " + String.join(", ", names)
                + (names.size() < site.files().size() ? ", …" : "");
    }

    private static byte[] text(String content) {
        return content.getBytes(StandardCharsets.UTF_8);
    }
}
