// SPDX-License-Identifier: Apache-2.0
/**
 * The token service of the zone's registry (CNCF Distribution, Token Authentication Specification).
 *
 * <p>{@link net.statemesh.launcher.registry.TokenService} is the HTTPS endpoint. {@code ImageAuthorizer} asks the API server who the caller
 * is and what the caller may do, and {@code TokenSigner} signs the result as a JWT that the registry verifies.
 */
@NullMarked
package net.statemesh.launcher.registry;

import org.jspecify.annotations.NullMarked;
