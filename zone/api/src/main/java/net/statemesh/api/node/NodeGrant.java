// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.List;
import net.statemesh.api.ApiGroup;

/**
 * The annotations and certificate groups that record a node's grant: the name, addresses and capacity that the zone
 * assigned when the node joined. Admission policies compare the node's own reports with them.
 */
public final class NodeGrant {
    /** The prefix of the Node's annotations {@code address}, {@code cpu}, {@code memory} and {@code pods}. */
    public static final String ANNOTATION_PREFIX = "grant." + ApiGroup.GROUP + "/";

    public static final String ADDRESS_GROUP_PREFIX = "statemesh:address:";
    public static final String POD_RANGE_GROUP_PREFIX = "statemesh:pod-range:";

    /**
     * The prefix of a certificate group that ends with the grant's ID. The API server uses it to recognize the
     * certificates of a revoked node.
     */
    public static final String ID_GROUP_PREFIX = "statemesh:grant:";

    /** The certificate group of all edge machines. */
    public static final String EDGE_GROUP = "statemesh:edges";

    private NodeGrant() {}

    /**
     * Returns the groups that the node's client certificate must have. They repeat its addresses, because an admission
     * policy for pods cannot read the Node, but does see the caller's groups.
     */
    public static List<String> groups(String address, String podRange) {
        return List.of(ADDRESS_GROUP_PREFIX + address, POD_RANGE_GROUP_PREFIX + podRange);
    }
}
