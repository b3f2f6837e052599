// SPDX-License-Identifier: Apache-2.0
/** Configures an etcd member, and changes membership and takes snapshots with etcd's own tools. */
@NullMarked
package net.statemesh.cluster.etcd;

import org.jspecify.annotations.NullMarked;
