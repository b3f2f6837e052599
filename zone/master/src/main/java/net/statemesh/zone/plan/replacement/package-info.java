// SPDX-License-Identifier: Apache-2.0
/** Pure rate limits for replacing the replicas of dead and expelled nodes. */
@NullMarked
package net.statemesh.zone.plan.replacement;

import org.jspecify.annotations.NullMarked;
