// SPDX-License-Identifier: Apache-2.0
/** Enforces the ValidatingAdmissionPolicies with which the server is started. Start with {@code ValidatingPolicies}. */
@NullMarked
package net.statemesh.kube.embedded.policy;

import org.jspecify.annotations.NullMarked;
