// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.cli.compose.Build;

/** The Dockerfile that adds the files of large bind mounts to a service's image. */
public final class LayerRecipe {
    private LayerRecipe() {}

    /** The files and folders to add. The one at index {@code i} belongs at {@code folder(i)} in the build context. */
    public static List<Path> sources(Build.Layer layer) {
        return List.copyOf(new TreeMap<>(layer.mounts()).values());
    }

    public static String folder(int index) {
        return "files/" + (index + 1);
    }

    public static String dockerfile(Build.Layer layer) {
        StringBuilder text = new StringBuilder("FROM " + qualified(layer.image()) + "\n");
        int index = 0;
        for (String target : new TreeSet<>(layer.mounts().keySet())) {
            ArrayNode arguments =
                    JsonNodeFactory.instance.arrayNode().add(folder(index++)).add(target.replace("$", "\\$"));
            text.append("COPY ").append(arguments).append('\n');
        }
        return text.toString();
    }

    /** Compose takes an image without a registry from Docker Hub; buildah would search its own list of registries. */
    public static String qualified(String image) {
        int slash = image.indexOf('/');
        if (slash < 0) {
            return "docker.io/library/" + image;
        }
        return image.substring(0, slash).matches("localhost|.*[.:].*") ? image : "docker.io/" + image;
    }
}
