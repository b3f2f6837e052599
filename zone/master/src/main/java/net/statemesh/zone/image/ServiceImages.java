// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.image;

/**
 * Provides the images of the zone's own services, such as the object server. An image is prepared when it is first
 * needed.
 */
@FunctionalInterface
public interface ServiceImages {
    /** The name of the object server's image. */
    String OBJECTS = "objects";

    /** For a master without a registry. */
    ServiceImages NONE = (name, _) -> new Failed("This zone cannot provide the service image '" + name + "'.");

    /**
     * Returns the state of an image without blocking, and starts to prepare it if necessary.
     *
     * @param whenSettled runs once, on another thread, when the result was {@link Preparing} and the attempt has ended
     */
    State find(String name, Runnable whenSettled);

    /** For a master that runs from the product's image, which contains the object server. */
    static ServiceImages ofProduct(String productImage) {
        return (name, whenSettled) -> name.equals(OBJECTS) ? new Ready(productImage) : NONE.find(name, whenSettled);
    }

    sealed interface State {}

    /** Every project can pull the image by this name. */
    record Ready(String image) implements State {}

    record Preparing() implements State {}

    /** A later call may start another attempt. */
    record Failed(String message) implements State {}
}
