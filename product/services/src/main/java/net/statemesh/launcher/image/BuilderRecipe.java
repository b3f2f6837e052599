// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.builder.PodFiles;
import net.statemesh.cli.build.protocol.BuilderPod;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.StaticSite;

/** The image of the pod that builds source code in the zone. */
final class BuilderRecipe implements ServiceRecipe {
    private static final Path GIT = Path.of("/usr/lib/git-core");
    private static final int EXECUTABLE = 0755;

    @Override
    public String name() {
        return BuilderPod.IMAGE;
    }

    @Override
    public void describe(ServiceImageDraft image) throws IOException {
        // The runtime comes first, so that its layer is the same as in the other service images.
        image.java(
                        "builder-",
                        "daemon-",
                        "deploy-",
                        "errors-",
                        "images-",
                        "machine-",
                        "commons-codec-",
                        "commons-compress-",
                        "commons-io-",
                        "commons-lang3-",
                        "jackson-annotations-",
                        "jackson-core-",
                        "jackson-databind-")
                .programs("busybox-static", List.of(Path.of(PodFiles.BUSYBOX)))
                .programs("util-linux", List.of(Path.of(PodFiles.SETPRIV)))
                .programs(
                        "git",
                        Stream.of("git", "git-remote-http", "git-submodule", "git-sh-setup", "git-sh-i18n")
                                .map(GIT::resolve)
                                .toList())
                .programs("ca-certificates", List.of(Path.of("/etc/ssl/certs/ca-certificates.crt")))
                // The pod packs static sites as the CLI does: from its own web server, and the libraries that ldd finds
                // for it.
                .programs("apache2-bin", StaticSite.hostFiles())
                .programs("libc-bin", List.of(Path.of("/usr/bin/ldd"), Path.of("/bin/bash")))
                // Without a UTF-8 locale, Java cannot open files whose names are not ASCII.
                .folder(Path.of("/usr/lib/locale/C.utf8"));
        ImageBuilder builder = image.builder()
                .link("bin/sh", "busybox")
                .link("usr/bin/git", GIT + "/git")
                .link(GIT + "/git-remote-https", "git-remote-http")
                .user("0:0");
        PodFiles.scripts().forEach((path, script) -> builder.file(path, script, EXECUTABLE));
    }
}
