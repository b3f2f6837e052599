// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.pki;

import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;

/** TLS between the processes of a zone: both sides show a certificate of the zone CA, and trust no other authority. */
public final class MutualTls {
    private MutualTls() {}

    public static SSLContext administrator(ZoneFolder folder) {
        return of(folder, ZoneIdentity.ADMIN.name());
    }

    /** For a client or a server that presents the identity of this name. */
    public static SSLContext of(ZoneFolder folder, String identity) {
        return context(
                folder.certificate(ZonePki.ZONE_CA), Identity.load(folder.certificate(identity), folder.key(identity)));
    }

    /** TLS as customers use it: the server shows a certificate of the public CA, the client none. */
    public static SSLContext customer(ZoneFolder folder) {
        return context(folder.caCertificate(), null);
    }

    private static SSLContext context(Path authority, @Nullable Identity identity) {
        return Tls.context(
                "TLS",
                identity == null ? null : Tls.keys(identity.key(), identity.chain()),
                Tls.trust(PemFiles.readCertificates(authority)));
    }
}
