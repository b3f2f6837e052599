// SPDX-License-Identifier: Apache-2.0
/**
 * Checks that the RBAC roles cover every API call of StateMesh and grant nothing else. Start with {@code RolesContract}.
 */
@NullMarked
package net.statemesh.contract.roles;

import org.jspecify.annotations.NullMarked;
