// SPDX-License-Identifier: Apache-2.0
/** Authorization: RBAC and node authorization. */
@NullMarked
package net.statemesh.kube.embedded.authz;

import org.jspecify.annotations.NullMarked;
