// SPDX-License-Identifier: Apache-2.0
/**
 * Verifies custom domains through DNS, and obtains their certificates and the zone's wildcard certificate through ACME.
 * Start with {@code DomainController}, which schedules {@code DomainVerifier} and {@code Certificates}.
 *
 * <p>An unknown address does not prevent an order, because a CDN can forward the challenge. All projects share one ACME
 * account, so the retries that an owner can trigger come from a budget for each domain.
 */
@NullMarked
package net.statemesh.zone.certificate;

import org.jspecify.annotations.NullMarked;
