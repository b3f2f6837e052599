// SPDX-License-Identifier: Apache-2.0
/** The HTTPS API of billing. {@code Routes} lists its paths. */
@NullMarked
package net.statemesh.billing.api;

import org.jspecify.annotations.NullMarked;
