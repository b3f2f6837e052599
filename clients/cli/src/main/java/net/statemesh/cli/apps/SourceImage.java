// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageReference;

/**
 * Puts an image into the zone's registry.
 *
 * @param repository project and application
 */
public record SourceImage(String repository, ApiClient api, Console console) {
    /** Pushes an image, and returns the name under which nodes pull it. */
    public String send(ImageBuilder image, String tag) {
        return new ZoneRegistry(api).send(image, new ImageReference(repository, tag), new ConsoleListener(console));
    }
}
