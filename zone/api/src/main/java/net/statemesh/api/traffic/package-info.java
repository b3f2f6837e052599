// SPDX-License-Identifier: Apache-2.0
/** The routers' reports to the autoscaler. */
@NullMarked
package net.statemesh.api.traffic;

import org.jspecify.annotations.NullMarked;
