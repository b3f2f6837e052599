// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.outside;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneFolders;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.program.ControllersProgram;
import net.statemesh.launcher.program.IngressProgram;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.Roles;

/** A zone folder for a zone whose API somebody else runs: with it the commands, a master and a router work from here. */
public final class OutsideFolder {
    private final ZoneFolder folder;

    public OutsideFolder(ZoneFolder folder) {
        this.folder = folder;
    }

    /**
     * Writes it anew; the public CA stays the zone's.
     *
     * @param kubeconfig that the client was made from; people go on using it
     * @return when the first token expires
     */
    public Instant write(KubernetesClient administrator, Path kubeconfig, Duration validity) throws IOException {
        ZoneSettings zone = settings(administrator);
        ZoneFolders.ensure(folder);
        PrivateFile.write(folder.kubeconfig(), PortableKubeconfig.of(kubeconfig));
        storeAuthority(new PublicAuthority(administrator).ensure(zone));
        AccountKubeconfig accounts = new AccountKubeconfig(administrator, validity);
        Instant master = accounts.store(Roles.MASTER, ControllersProgram.kubeconfig(folder));
        Instant ingress = accounts.store(Roles.INGRESS, IngressProgram.kubeconfig(folder));
        IngressProgram.writeConfig(
                folder, zone.httpsPort(), zone.httpPort(), zone.edge().dnsPort(), null);
        return master.isBefore(ingress) ? master : ingress;
    }

    private void storeAuthority(PublicAuthority.Pair authority) throws IOException {
        PrivateFile.write(folder.certificate(ZonePki.PUBLIC_CA), authority.certificate());
        PrivateFile.write(folder.key(ZonePki.PUBLIC_CA), authority.key());
        PrivateFile.publish(folder.caCertificate(), authority.certificate());
    }

    /** Of the zone on a cluster; {@link LauncherErrors#NOT_INSTALLED} where there is none. */
    public static ZoneSettings settings(KubernetesClient administrator) {
        ConfigMap found = administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .get();
        if (found == null) {
            throw new StateMeshException(
                    LauncherErrors.NOT_INSTALLED,
                    "no zone is installed at " + administrator.getMasterUrl() + ".",
                    "statemesh zone install");
        }
        return ZoneSettings.from(found);
    }
}
