// SPDX-License-Identifier: Apache-2.0
/**
 * The admission policies that upstream Kubernetes enforces for a zone. Start with
 * {@link net.statemesh.zone.admission.AdmissionPolicies}.
 */
@NullMarked
package net.statemesh.zone.admission;

import org.jspecify.annotations.NullMarked;
