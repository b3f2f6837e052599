// SPDX-License-Identifier: Apache-2.0
/** The decisions about buckets and a project's object server. */
@NullMarked
package net.statemesh.zone.plan.bucket;

import org.jspecify.annotations.NullMarked;
