// SPDX-License-Identifier: Apache-2.0
/** The volume replicas on this node's disk. */
@NullMarked
package net.statemesh.storage.disk;

import org.jspecify.annotations.NullMarked;
