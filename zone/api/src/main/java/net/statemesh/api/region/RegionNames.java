// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.region;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;

/**
 * The names, labels and annotations of a zone that belongs to a region, a group of zones that can exchange private
 * traffic. A peer is another zone, or a project in one. The region service imports a peer's Services and pod addresses
 * as objects in the system namespace.
 */
public final class RegionNames {
    /** The key of the region's name in the zone's ConfigMap. */
    public static final String SETTING = "region";

    /**
     * The ConfigMap whose keys are the allowed peers. In the system namespace, they are zone names. In a project's
     * namespace, they are {@link ZoneProject#key}s.
     */
    public static final String PEERS = "statemesh-peers";

    /**
     * A zone's value in {@link #PEERS} if that zone may also serve DNS for the regional domain, and obtain certificates
     * for it.
     */
    public static final String SHARE_DOMAIN = "share-domain";

    /**
     * On the zone's {@link #PEERS} ConfigMap, followed by a peer's name: the megabits per second that this zone relays
     * from that peer to the others with such an annotation.
     */
    public static final String RELAY_PREFIX = "relay." + ApiGroup.GROUP + "/";

    public static final int MAX_RELAY_MEGABITS = 100_000;

    /** On a {@link #PEERS} ConfigMap: a JSON object with the state of each peer. */
    public static final String PEER_STATUS = ApiGroup.GROUP + "/peer-status";

    /**
     * On an application: the {@link FailoverProject} whose application of the same name shares its regional host name.
     */
    public static final String FAILOVER = ApiGroup.GROUP + "/failover";

    /** On imported objects, and on remote pods as network policies see them: the zone that they come from. */
    public static final String PEER_ZONE = ApiGroup.GROUP + "/peer-zone";

    /** Beside {@link #PEER_ZONE}: the project in that zone. */
    public static final String PEER_PROJECT = ApiGroup.GROUP + "/peer-project";

    /** On an imported Service: its name in its own zone. */
    public static final String PEER_SERVICE = ApiGroup.GROUP + "/peer-service";

    /** On an EndpointSlice of remote pods: the local project that may exchange traffic with them. */
    public static final String PEER_OF = ApiGroup.GROUP + "/peer-of";

    /** The most peers of one zone or project. */
    public static final int MAX_PEERS = 64;

    /** The most applications of one project that get a regional host name. */
    public static final int MAX_FAILOVER_APPLICATIONS = 64;

    private RegionNames() {}

    /** Reads the value of a {@link #RELAY_PREFIX} annotation. An invalid one gives 0, which relays nothing. */
    public static int relayMegabits(String text) {
        int megabits = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
        return megabits <= MAX_RELAY_MEGABITS ? megabits : 0;
    }

    /**
     * Returns a label of an imported object, or an empty string. It ignores objects outside the system namespace,
     * because customers can set any label on their own.
     */
    public static String imported(HasMetadata object, String label) {
        ObjectMeta metadata = object.getMetadata();
        return SystemNames.NAMESPACE.equals(metadata.getNamespace()) && metadata.getLabels() != null
                ? metadata.getLabels().getOrDefault(label, "")
                : "";
    }
}
