// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BooleanSupplier;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MachineTrust;
import net.statemesh.join.protocol.Messages;

/**
 * The zone CAs of one enrollment service.
 *
 * @param issuer signs the certificates of machines
 * @param trusted begins with the CA of the service's own certificate, to which requests are bound
 * @param isRotating whether machines must wait for their turn to change their CAs
 */
public record EnrollmentAuthorities(
        CertificateAuthority issuer, List<X509Certificate> trusted, BooleanSupplier isRotating) {
    public static EnrollmentAuthorities of(CertificateAuthority only) {
        return new EnrollmentAuthorities(only, List.of(only.certificate()), () -> false);
    }

    Messages.Trusted answer(KubernetesClient client, MachineEntry sender, String digest) {
        MachineTrust trust = new MachineTrust(client, PemFiles.text(trusted));
        if (!digest.equals(trust.digest())) {
            return new Messages.Trusted(
                    trust.isRequested(sender) || !isRotating.getAsBoolean() ? trust.authorities() : "");
        }
        if (trust.isRequested(sender) && !trust.isConfirmed(sender)) {
            trust.confirm(sender.name());
        }
        return new Messages.Trusted("");
    }
}
