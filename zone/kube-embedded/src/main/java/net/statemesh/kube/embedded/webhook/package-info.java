// SPDX-License-Identifier: Apache-2.0
/** Admission and conversion webhooks. */
@NullMarked
package net.statemesh.kube.embedded.webhook;

import org.jspecify.annotations.NullMarked;
