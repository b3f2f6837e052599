// SPDX-License-Identifier: Apache-2.0
/** Records Kubernetes Events. */
@NullMarked
package net.statemesh.zone.event;

import org.jspecify.annotations.NullMarked;
