// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;

/** Describes the image of a service that the zone runs for projects. {@link ServiceRecipes} lists all of them. */
interface ServiceRecipe {
    /** One lower-case word. The image's repository is {@code statemesh-NAME}. */
    String name();

    void describe(ServiceImageDraft image) throws IOException;
}
