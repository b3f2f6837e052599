// SPDX-License-Identifier: Apache-2.0
/**
 * The token service of the zone's registry (CNCF Distribution, Token Authentication Specification).
 *
 * <p>{@link net.statemesh.launcher.registry.TokenService} is the HTTPS endpoint. {@code ImageAuthorizer} asks the API
 * server who the caller is and what the caller may do, and {@code TokenSigner} signs the result as a JWT that the
 * registry verifies.
 *
 * <p>Each control machine stores all images on its own disk. A replicated volume would put them on operators' machines,
 * whose pods need the registry to start.
 */
@NullMarked
package net.statemesh.launcher.registry;

import org.jspecify.annotations.NullMarked;
