// SPDX-License-Identifier: Apache-2.0
/** When certificates are ordered, and what a customer's DNS has to say before that. */
@NullMarked
package net.statemesh.zone.plan.certificate;

import org.jspecify.annotations.NullMarked;
