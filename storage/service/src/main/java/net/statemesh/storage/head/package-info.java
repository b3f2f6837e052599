// SPDX-License-Identifier: Apache-2.0
/** The primaries on this node, and the encryption of their volumes. */
@NullMarked
package net.statemesh.storage.head;

import org.jspecify.annotations.NullMarked;
