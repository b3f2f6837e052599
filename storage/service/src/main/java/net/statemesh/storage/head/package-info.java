// SPDX-License-Identifier: Apache-2.0
/** The heads on this node, and volumes in the clear for those who have their keys. */
@NullMarked
package net.statemesh.storage.head;

import org.jspecify.annotations.NullMarked;
