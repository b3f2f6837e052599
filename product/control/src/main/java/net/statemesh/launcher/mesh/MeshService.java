// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.mesh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.mesh.state.MeshFolder;

/** The mesh's service and packages, on control machines and on nodes. */
public final class MeshService {
    public static final String NAME = "mesh";

    private MeshService() {}

    /** Returns the service for a configured folder. Its wireguard-go processes outlive a restart. */
    public static Service of(MeshFolder folder, String... options) throws IOException {
        String[] arguments = Stream.concat(Stream.of("--data", folder.path().toString()), Stream.of(options))
                .toArray(String[]::new);
        return SharedProcess.MACHINE.adopt(
                Host.product(NAME, "StateMesh WireGuard mesh", NAME, arguments).reading(folder.configFile()));
    }

    public static List<RequiredPackage> packages() {
        List<RequiredPackage> packages = new ArrayList<>(
                List.of(required("iproute2", "ip"), required("nftables", "nft"), required("wireguard-tools", "wg")));
        Path module = Path.of("/lib/modules", System.getProperty("os.version"), "kernel/drivers/net/wireguard");
        if (!Files.exists(Path.of("/sys/module/wireguard")) && !Files.exists(module)) {
            packages.add(required("wireguard-go", "wireguard-go"));
        }
        return packages;
    }

    private static RequiredPackage required(String name, String program) {
        return new RequiredPackage(name, List.of(program), List.of());
    }
}
