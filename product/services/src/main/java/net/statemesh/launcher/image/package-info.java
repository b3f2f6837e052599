// SPDX-License-Identifier: Apache-2.0
/**
 * Builds OCI images from the product's own jars and Java runtime. Start with {@link net.statemesh.launcher.image.ProductImage} for the image of
 * a zone that runs as pods, and with {@code ServiceRecipes} for those of its services.
 */
@NullMarked
package net.statemesh.launcher.image;

import org.jspecify.annotations.NullMarked;
