// SPDX-License-Identifier: Apache-2.0
/** Rejects a machine whose addresses or clock would break a zone. */
@NullMarked
package net.statemesh.cluster.checks;

import org.jspecify.annotations.NullMarked;
