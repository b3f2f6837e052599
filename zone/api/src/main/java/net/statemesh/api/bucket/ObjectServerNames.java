// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/**
 * The names of a project's object server: the S3 server that stores its buckets, and that the master runs as an
 * Application.
 */
public final class ObjectServerNames {
    /** The name of its Application, Service, volume and Secret. */
    public static final String NAME = "statemesh-objects";

    /** Marks the Application that the master maintains. */
    public static final String LABEL = ApiGroup.GROUP + "/object-server";

    public static final int PORT = 9000;

    private static final Pattern HOST_LABEL = Pattern.compile("s3-[0-9a-f]{24}");

    private ObjectServerNames() {}

    /** Returns the public host, which depends only on the names of the project and the zone. */
    public static String host(String project, ZoneSettings zone) {
        return hostLabel(project) + "." + Hostnames.suffix(zone);
    }

    /** Whether a name is the public host of some project's server. */
    public static boolean isHost(String name, ZoneSettings zone) {
        String[] parts = name.split("\\.", 2);
        return parts.length == 2 && HOST_LABEL.matcher(parts[0]).matches() && parts[1].equals(Hostnames.suffix(zone));
    }

    /**
     * Whether any label of a host has the form of an object server's label and is not this project's. The other project
     * need not exist.
     */
    public static boolean isReservedAgainst(String project, String host) {
        return host.contains("s3-")
                && Arrays.stream(host.split("\\.", -1))
                        .anyMatch(label -> HOST_LABEL.matcher(label).matches() && !label.equals(hostLabel(project)));
    }

    private static String hostLabel(String project) {
        return "s3-" + HexFormat.of().formatHex(Hostnames.digest(project), 0, 12);
    }
}
