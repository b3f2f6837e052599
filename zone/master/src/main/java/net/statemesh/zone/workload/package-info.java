// SPDX-License-Identifier: Apache-2.0
/** Reconciles Kubernetes' workload kinds in zones that lack Kubernetes' own controllers. */
@NullMarked
package net.statemesh.zone.workload;

import org.jspecify.annotations.NullMarked;
