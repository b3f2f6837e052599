// SPDX-License-Identifier: Apache-2.0
/** Admission webhooks: who is asked about a request, how, and what becomes of the answer. */
@NullMarked
package net.statemesh.kube.embedded.webhook;

import org.jspecify.annotations.NullMarked;
