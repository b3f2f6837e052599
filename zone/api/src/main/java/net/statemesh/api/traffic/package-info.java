// SPDX-License-Identifier: Apache-2.0
/** What routers tell the autoscaler. */
@NullMarked
package net.statemesh.api.traffic;

import org.jspecify.annotations.NullMarked;
