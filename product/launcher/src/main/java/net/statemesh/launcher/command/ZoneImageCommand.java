// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.images.OciArchive;
import net.statemesh.images.OciImage;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.image.ImagePush;
import net.statemesh.launcher.image.ProductImage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code statemesh zone image}: what the pods of a zone run. */
@Command(
        description = {
            "'zone install' builds and pushes this image itself if the zone's registry"
                    + " accepts the certificate in your kubeconfig. For any other registry, write an archive and copy it there."
        },
        mixinStandardHelpOptions = true)
public final class ZoneImageCommand implements Callable<Integer> {
    private final Session session;

    @Option(names = "--push", paramLabel = "HOST:PORT", description = "Push the image to this registry.")
    private @Nullable String registry;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description =
                    "Kubeconfig with the client certificate for the registry, and with the CA of the registry's certificate.")
    private @Nullable Path kubeconfig;

    @Option(names = "--output", paramLabel = "FILE", description = "Write the image to this file as an OCI archive.")
    private @Nullable Path output;

    public ZoneImageCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ProductImage product = new ProductImage(Product.running());
        if (output != null && registry == null) {
            write(product, output);
        } else if (output == null && registry != null && kubeconfig != null) {
            String name = new ImagePush(registry, kubeconfig).ensure(product, session.console()::progress);
            session.console().result(name);
        } else {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "zone image needs exactly one destination.",
                    "accepted: --output FILE, or --push HOST:PORT --kubeconfig FILE");
        }
        return 0;
    }

    private void write(ProductImage product, Path file) {
        try (OciImage image = product.build()) {
            OciArchive.write(image, product.reference(), file);
            session.console().done("wrote  " + file + "  " + (image.sizeBytes() >> 20) + " MiB, " + image.digest());
            session.console()
                    .progress("  skopeo copy oci-archive:" + file + " docker://REGISTRY/" + product.reference());
        }
    }
}
