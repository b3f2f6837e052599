// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.Optional;
import net.statemesh.images.Digest;
import net.statemesh.images.OciImage;
import net.statemesh.images.PauseImage;
import net.statemesh.images.Registry;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;

/** The images that a zone itself needs, in its own registry. */
final class ZoneImages {
    /** In which the network of a pod lives, whatever its containers do. */
    static final String PAUSE = "statemesh/pause:1";

    private final ZoneFolder folder;
    private final String address;

    ZoneImages(ZoneFolder folder, String address) {
        this.folder = folder;
        this.address = address;
    }

    void ensure() {
        try (OciImage pause = PauseImage.build();
                Registry registry = Registry.secure(address, MutualTls.administrator(folder))) {
            Optional<Digest> present = registry.resolve(PAUSE);
            if (present.filter(pause.digest()::equals).isEmpty()) {
                registry.push(pause, PAUSE);
            }
        }
    }
}
