// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.images.Digest;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.OciImage;
import net.statemesh.images.WorkFolder;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.launcher.component.Product;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.zone.install.RouterPods;
import net.statemesh.zone.install.ZonePods;

/**
 * Packs the product. Three layers, by how often they change: the Java runtime with the system's libraries, the libraries of others, our
 * own jars. There is no shell and no distribution.
 */
public final class ProductImage {
    /** Unprivileged; no file of the image is theirs. */
    public static final String USER = "65532:65532";

    private static final String REPOSITORY = "statemesh/zone";
    private static final int TAG_CHARS = 12;
    private static final String JAVA = "opt/java";
    private static final String HOME = "opt/statemesh";
    private static final String NATIVE = HOME + "/native";

    /** By which a storage service reaches the programs of its node. */
    private static final Path NSENTER = Path.of(NodeMachine.NSENTER);

    private static final int PROGRAM = 0755;
    private static final int FILE = 0644;
    /** Jars of native libraries alone, which are unpacked already. */
    private static final Pattern NATIVE_JAR = Pattern.compile(".*-(linux|osx|windows)-(x86_64|aarch_64)\\.jar");

    private final Product product;

    public ProductImage(Product product) {
        this.product = product;
    }

    /**
     * Where a registry keeps it: repository and a tag that is another one for another product, Java runtime or C library, so that an image
     * that is there need not be packed to know that it is the same.
     */
    public String reference() {
        try {
            MessageDigest digest = Digest.sha256();
            digest.update(text(product.version()));
            digest.update(Files.readAllBytes(product.javaHome().resolve("release")));
            Path machine = product.javaHome().resolve("lib/server/libjvm.so");
            for (Path library : SystemLibraries.of(List.of(machine), product.javaHome())) {
                digest.update(Files.readAllBytes(library));
            }
            return REPOSITORY + ":" + HexFormat.of().formatHex(digest.digest()).substring(0, TAG_CHARS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes about half a minute, most of it compression; close it to delete its files. */
    public OciImage build() {
        try (WorkFolder draft = WorkFolder.create()) {
            return build(draft.path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private OciImage build(Path draft) throws IOException {
        List<Path> jars = jars(file -> !NATIVE_JAR.matcher(file).matches());
        Path runtime = JavaRuntime.of(product, draft.resolve("java"));
        List<Path> natives = NativeLibraries.unpack(jars(file -> true), Files.createDirectory(draft.resolve("native")));
        ImageBuilder image = new ImageBuilder();
        addFolder(image, runtime, JAVA);
        for (Path library : systemLibraries(runtime, natives)) {
            image.file(library.toString(), library.toRealPath(), PROGRAM);
        }
        image.file(NSENTER.toString(), NSENTER.toRealPath(), PROGRAM)
                .file("etc/passwd", text("statemesh:x:65532:65532:statemesh:/tmp:\n"), FILE)
                .file("etc/group", text("statemesh:x:65532:\n"), FILE)
                .directory("tmp", 01777);
        image.nextLayer();
        natives.forEach(library -> image.file(NATIVE + "/" + library.getFileName(), library, PROGRAM));
        jars.stream().filter(jar -> !isOurs(jar)).forEach(jar -> addJar(image, jar));
        image.nextLayer();
        jars.stream().filter(ProductImage::isOurs).forEach(jar -> addJar(image, jar));
        addFolder(image, product.root().resolve("jvm"), HOME + "/jvm");
        image.file(RouterPods.CONFIG_FILE, text(routerConfig().toJson()), FILE);
        return image.env("PATH", "/" + JAVA + "/bin")
                .env("CLASSPATH", classPath())
                .env("LD_LIBRARY_PATH", "/" + NATIVE)
                .env("MALLOC_ARENA_MAX", "2")
                .entrypoint("java", "@/" + HOME + "/jvm/cli.args", "net.statemesh.launcher.Main")
                .user(USER)
                .workingDirectory("/" + HOME)
                .build();
    }

    /** Java uses the first name resolver on the class path, so the JAR file with ours must precede dnsjava. */
    private String classPath() throws IOException {
        Stream<String> resolver = jars(name -> name.startsWith("host-")).stream()
                .map(jar -> jar.getFileName().toString());
        return Stream.concat(resolver, Stream.of("*"))
                .map(name -> "/" + HOME + "/lib/" + name)
                .collect(Collectors.joining(":"));
    }

    /** The same in every zone: what differs is in the pod's own definition. */
    private static RouterConfig routerConfig() {
        Path authority = Path.of(RouterPods.AUTHORITY_FOLDER);
        return new RouterConfig(
                null,
                List.of("[::]:" + RouterPods.HTTPS_PORT),
                List.of("[::]:" + RouterPods.HTTP_PORT),
                List.of(),
                "0.0.0.0:" + ZonePods.STATUS_PORT,
                authority.resolve("tls.crt"),
                authority.resolve("tls.key"),
                Path.of(RouterPods.STATE_FOLDER),
                Path.of("-"),
                0,
                Limits.DEFAULTS,
                List.of("[::]:" + RouterPods.HTTP3_PORT),
                List.of("[::]:" + RouterPods.DNS_TCP_PORT, "[::]:" + RouterPods.DNS_UDP_PORT));
    }

    private List<Path> jars(Predicate<String> name) throws IOException {
        try (Stream<Path> files = Files.list(product.root().resolve("lib"))) {
            return files.filter(jar -> name.test(jar.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static SortedSet<Path> systemLibraries(Path runtime, List<Path> natives) throws IOException {
        try (Stream<Path> files = Files.walk(runtime)) {
            List<Path> programs = Stream.concat(
                            Stream.concat(natives.stream(), Stream.of(NSENTER)),
                            files.filter(file -> file.endsWith("bin/java")
                                    || file.getFileName().toString().endsWith(".so")))
                    .toList();
            return SystemLibraries.of(programs, runtime);
        }
    }

    private static boolean isOurs(Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream().anyMatch(entry -> entry.getName().startsWith("net/statemesh/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addJar(ImageBuilder image, Path jar) {
        image.file(HOME + "/lib/" + jar.getFileName(), jar, FILE);
    }

    private static void addFolder(ImageBuilder image, Path folder, String path) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> image.file(
                            path + "/" + folder.relativize(file), file, Files.isExecutable(file) ? PROGRAM : FILE));
        }
    }

    private static byte[] text(String content) {
        return content.getBytes(StandardCharsets.US_ASCII);
    }
}
