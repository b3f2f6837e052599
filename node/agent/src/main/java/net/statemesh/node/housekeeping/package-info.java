// SPDX-License-Identifier: Apache-2.0
/** Background tasks: volume updates, log rotation, garbage collection and ephemeral storage limits. */
@NullMarked
package net.statemesh.node.housekeeping;

import org.jspecify.annotations.NullMarked;
