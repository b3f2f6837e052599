// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;

/** The private keys of a gateway. */
public record GatewayKeys(String report, WireGuardSecret wireGuard) {
    public static final String FILE = "keys.json";

    /** Returns the keys in the service's folder, or new ones that are not stored yet. */
    public static GatewayKeys readOrGenerate(Path folder) throws IOException {
        return Files.exists(folder.resolve(FILE))
                ? read(folder)
                : new GatewayKeys(SigningKey.generate().encoded(), WireGuardSecret.generate());
    }

    static GatewayKeys read(Path folder) throws IOException {
        return MeshJson.read(Files.readAllBytes(folder.resolve(FILE)), GatewayKeys.class);
    }

    public void store(Path folder) throws IOException {
        AtomicFile.write(folder.resolve(FILE), MeshJson.write(this), AtomicFile.OWNER_ONLY);
    }

    SigningKey reportKey() {
        return SigningKey.parse(report);
    }

    public GatewayEndpoint endpoint(Ipv4Range address, int port) {
        return new GatewayEndpoint(address, port, reportKey().zoneKey(), wireGuard.publicKey());
    }

    @Override
    public String toString() {
        return "the keys of gateway " + wireGuard.publicKey();
    }
}
