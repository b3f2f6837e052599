// SPDX-License-Identifier: Apache-2.0
/** Certificates of public authorities, by ACME: the zone's wildcard, and those of customers' domains. */
@NullMarked
package net.statemesh.zone.certificate;

import org.jspecify.annotations.NullMarked;
