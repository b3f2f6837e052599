// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.List;
import net.statemesh.api.ApiGroup;

/** Where enrollment records a node's grant, so that admission policies can compare the node's reports with it. */
public final class NodeGrant {
    /** The prefix of the Node's annotations {@code address}, {@code cpu}, {@code memory} and {@code pods}. */
    public static final String ANNOTATION_PREFIX = "grant." + ApiGroup.GROUP + "/";

    public static final String ADDRESS_GROUP_PREFIX = "statemesh:address:";
    public static final String POD_RANGE_GROUP_PREFIX = "statemesh:pod-range:";

    /** Followed by the ID of the grant, by which the API server recognizes the certificates of a revoked node. */
    public static final String ID_GROUP_PREFIX = "statemesh:grant:";

    private NodeGrant() {}

    /** Returns the groups that the node's client certificate must have. A policy on pods cannot read the Node, but it sees the caller. */
    public static List<String> groups(String address, String podRange) {
        return List.of(ADDRESS_GROUP_PREFIX + address, POD_RANGE_GROUP_PREFIX + podRange);
    }
}
