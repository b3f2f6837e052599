// SPDX-License-Identifier: Apache-2.0
/**
 * Manages storage certificates and catalog voters in clusters whose nodes change.
 *
 * <p>Each storage service requests its own certificate, because a shared Secret would let each operator impersonate
 * every node. The voters are published in a ConfigMap, because Raft without a majority cannot tell a returning voter
 * where its peers have moved.
 */
@NullMarked
package net.statemesh.volumes.cluster;

import org.jspecify.annotations.NullMarked;
