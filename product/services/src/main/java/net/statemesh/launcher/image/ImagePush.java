// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.images.Digest;
import net.statemesh.images.ImageReference;
import net.statemesh.images.OciImage;
import net.statemesh.images.Registry;

/** Brings the product's image to a registry that knows the certificates of a cluster. */
public final class ImagePush {
    private final String registry;
    private final Path kubeconfig;

    /** @param registry host:port, as the cluster's nodes reach it */
    public ImagePush(String registry, Path kubeconfig) {
        this.registry = registry;
        this.kubeconfig = kubeconfig;
    }

    /** Packs and pushes the image unless it is there; gives the name under which nodes pull exactly this one. */
    public String ensure(ProductImage product, Consumer<String> progress) {
        ImageReference reference = ImageReference.parse(product.reference());
        try (Registry target = Registry.secure(registry, ClientTls.context(Kubeconfig.read(kubeconfig)))) {
            Optional<Digest> present = target.resolve(product.reference());
            return target.pullName(reference, present.orElseGet(() -> push(product, target, progress)));
        }
    }

    private Digest push(ProductImage product, Registry target, Consumer<String> progress) {
        progress.accept("  packing the image");
        try (OciImage image = product.build()) {
            progress.accept("  pushing " + (image.sizeBytes() >> 20) + " MiB to " + registry);
            return target.push(image, product.reference());
        }
    }
}
