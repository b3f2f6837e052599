// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the host's Apache httpd, its modules and their libraries into an image. The package {@value #PACKAGE} starts
 * no service on the host.
 *
 * <p>The packages of nginx and lighttpd start one, and BusyBox httpd reads configuration from the served folder.
 */
final class WebServer {
    static final String PACKAGE = "apache2-bin";
    static final Path PROGRAM = Path.of("/usr/sbin/apache2");

    /** The C library loads it when a thread exits, and aborts without it. ldd does not list it. */
    private static final String UNWINDER = "libgcc_s.so.1";

    private static final Path ROOT = Path.of("/usr/lib/apache2");
    private static final Pattern MODULE = Pattern.compile("^LoadModule \\w+ (\\S+)$", Pattern.MULTILINE);
    private static final String CONFIGURATION = "etc/httpd/httpd.conf";

    private WebServer() {}

    static void addTo(ImageBuilder image) {
        hostFiles().forEach(file -> image.file(file.toString(), file, 0755));
        image.file(CONFIGURATION, resource("httpd.conf"), 0644)
                .file("etc/httpd/media-types", resource("media-types"), 0644);
    }

    static List<Path> hostFiles() {
        byte[] configuration = resource("httpd.conf");
        List<Path> files = Stream.concat(
                        Stream.of(PROGRAM),
                        MODULE.matcher(new String(configuration, StandardCharsets.UTF_8))
                                .results()
                                .map(module -> ROOT.resolve(module.group(1))))
                .toList();
        files.forEach(file -> HostProgram.present(file, StaticSite.PACKAGES));
        SortedSet<Path> libraries = SharedLibraries.of(files);
        Path unwinder = libraries.stream()
                .filter(library -> library.endsWith("libc.so.6"))
                .findFirst()
                .orElseThrow()
                .resolveSibling(UNWINDER);
        libraries.add(HostProgram.present(unwinder, StaticSite.PACKAGES));
        return Stream.concat(files.stream(), libraries.stream()).toList();
    }

    static List<String> command(SiteOptions options) {
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "-DFOREGROUND", "-f", "/" + CONFIGURATION));
        if (options.singlePage()) {
            command.add("-DSinglePage");
        }
        return command;
    }

    private static byte[] resource(String name) {
        try (InputStream content = Objects.requireNonNull(WebServer.class.getResourceAsStream(name))) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
