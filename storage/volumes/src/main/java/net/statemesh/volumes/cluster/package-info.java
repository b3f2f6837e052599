// SPDX-License-Identifier: Apache-2.0
/** What storage needs where machines come and go: certificates for its pods, and voters that follow the nodes. */
@NullMarked
package net.statemesh.volumes.cluster;

import org.jspecify.annotations.NullMarked;
