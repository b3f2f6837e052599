// SPDX-License-Identifier: Apache-2.0
/** Invitations, grants and revocations, stored as one ConfigMap per machine. */
@NullMarked
package net.statemesh.join.grant;

import org.jspecify.annotations.NullMarked;
