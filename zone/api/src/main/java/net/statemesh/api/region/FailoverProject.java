// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.region;

import java.math.BigInteger;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.machine.DnsNames;

/**
 * One of two projects, in different zones, whose applications fail over to each other under a shared regional host
 * name. It is written as {@code ZONE/PROJECT/UID}.
 *
 * @param uid the Project's UID, so that a later project with the same name does not get the host name
 */
public record FailoverProject(ZoneProject name, String uid) {
    private static final int DIGEST_CHARS = 13;

    public static Optional<FailoverProject> parse(String text) {
        int last = text.lastIndexOf('/');
        String uid = text.substring(last + 1);
        return last < 0 || !DnsNames.isLabel(uid)
                ? Optional.empty()
                : ZoneProject.parse(text.substring(0, last)).map(name -> new FailoverProject(name, uid));
    }

    /**
     * Returns the first DNS label of a regional host name. It contains a hash of both projects, so a third project
     * cannot claim it.
     */
    public String regionalLabel(String application, FailoverProject partner) {
        String owners = Stream.of(toString(), partner.toString()).sorted().collect(Collectors.joining(" "));
        byte[] digest = Hostnames.digest(application + " " + owners);
        String digits = new BigInteger(1, digest).toString(Character.MAX_RADIX);
        int kept = Math.min(application.length(), Hostnames.MAX_LABEL_LENGTH - 1 - DIGEST_CHARS);
        return application.substring(0, kept) + "-" + digits.substring(digits.length() - DIGEST_CHARS);
    }

    @Override
    public String toString() {
        return name + "/" + uid;
    }
}
