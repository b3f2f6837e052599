// SPDX-License-Identifier: Apache-2.0
/**
 * Verifies custom domains through DNS, and obtains their certificates and the zone's wildcard certificate through ACME.
 * Start with {@code DomainController}, which schedules {@code DomainVerifier} and {@code Certificates}.
 */
@NullMarked
package net.statemesh.zone.certificate;

import org.jspecify.annotations.NullMarked;
