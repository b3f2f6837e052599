// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.images.OciArchive;
import net.statemesh.images.OciImage;
import net.statemesh.launcher.Main;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unpacked by skopeo and umoci, and run with nothing else in sight; needs root. */
@Tag("acceptance")
class ProductImageTest {
    /** A program finds its libraries by its own path, which /proc tells. */
    private static final String IN_ROOT =
            "mkdir \"$0/proc\" && mount -t proc proc \"$0/proc\" && exec chroot --userspec=" + ProductImage.USER
                    + " \"$0\" \"$@\"";

    @TempDir
    private Path folder;

    private ProductImage image;

    /** A product of one class, which prints what the Java runtime says of itself. */
    @BeforeEach
    void product() throws IOException {
        Path root = folder.resolve("product");
        Files.createDirectories(folder.resolve("classes"));
        Files.createDirectories(root.resolve("lib"));
        Files.createDirectories(root.resolve("jvm"));
        Files.writeString(root.resolve("jvm/cli.args"), "-XX:+UseSerialGC\n");
        Path home = Path.of(System.getProperty("java.home"));
        Path source = Files.writeString(folder.resolve("Main.java"), """
                package %s;
                public class Main {
                    public static void main(String[] words) {
                        System.out.println(words[0] + " " + java.net.http.HttpClient.newHttpClient().version());
                    }
                }
                """.formatted(Main.class.getPackageName()));
        Command.run(List.of(
                home.resolve("bin/javac").toString(),
                "-d",
                folder.resolve("classes").toString(),
                source.toString()));
        Command.run(List.of(
                home.resolve("bin/jar").toString(),
                "--create",
                "--file",
                root.resolve("lib/launcher.jar").toString(),
                "-C",
                folder.resolve("classes").toString(),
                "."));
        Files.copy(root.resolve("lib/launcher.jar"), root.resolve("lib/host-1.jar"));
        image = new ProductImage(new Product(root, home, ""));
    }

    @Test
    void runsWithNothingButWhatIsInIt() {
        Path archive = folder.resolve("zone.tar");
        try (OciImage packed = image.build()) {
            OciArchive.write(packed, image.reference(), archive);
        }
        String layout = folder.resolve("layout") + ":zone";
        Path bundle = folder.resolve("bundle");
        Command.run(List.of("skopeo", "copy", "--quiet", "oci-archive:" + archive, "oci:" + layout));
        Command.run(List.of("umoci", "unpack", "--image", layout, bundle.toString()));
        Path root = bundle.resolve("rootfs");
        assertThat(root.resolve("bin")).doesNotExist();
        assertThat(bundle.resolve("config.json"))
                .as("the class path, which must begin with the JAR file that has the name resolver")
                .content()
                .contains("CLASSPATH=/opt/statemesh/lib/host-1.jar:/opt/statemesh/lib/*");
        String said = Command.run(List.of(
                "unshare",
                "--mount",
                "--pid",
                "--fork",
                "sh",
                "-c",
                IN_ROOT,
                root.toString(),
                "/opt/java/bin/java",
                "@/opt/statemesh/jvm/cli.args",
                "-cp",
                "/opt/statemesh/lib/*",
                Main.class.getName(),
                "hello"));
        assertThat(said).contains("hello HTTP_2");
    }

    @Test
    void theSameProductGivesTheSameImage() {
        try (OciImage first = image.build();
                OciImage second = image.build()) {
            assertThat(second.digest()).isEqualTo(first.digest());
        }
    }
}
