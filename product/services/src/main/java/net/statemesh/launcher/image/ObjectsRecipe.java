// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.util.List;
import net.statemesh.zone.image.ServiceImages;

/** The image of a project's object server. */
final class ObjectsRecipe implements ServiceRecipe {
    @Override
    public String name() {
        return ServiceImages.OBJECTS;
    }

    @Override
    public void describe(ServiceImageDraft image) throws IOException {
        image.java(
                        "objects-",
                        "machine-",
                        "jackson-annotations-",
                        "jackson-core-",
                        "jackson-databind-",
                        "netty-buffer-",
                        "netty-codec-",
                        "netty-common-",
                        "netty-handler-",
                        "netty-resolver-",
                        "netty-transport-",
                        "slf4j-api-",
                        "slf4j-jdk14-",
                        "sqlite-jdbc-")
                .librariesOf(List.of(image.product().root().resolve("native/libsqlitejdbc.so")));
    }
}
