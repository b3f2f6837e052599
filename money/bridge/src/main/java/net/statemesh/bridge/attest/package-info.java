// SPDX-License-Identifier: Apache-2.0
/** Decides which transfers are final and signs them, and watches the supply. */
@NullMarked
package net.statemesh.bridge.attest;

import org.jspecify.annotations.NullMarked;
