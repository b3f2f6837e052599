// SPDX-License-Identifier: Apache-2.0
/**
 * Pure decisions about custom domains: which project the DNS records prove, which records are missing, and when to
 * order a certificate.
 */
@NullMarked
package net.statemesh.zone.plan.certificate;

import org.jspecify.annotations.NullMarked;
