// SPDX-License-Identifier: Apache-2.0
/** Custom domains, and the Secrets that hold ACME certificates. */
@NullMarked
package net.statemesh.api.domain;

import org.jspecify.annotations.NullMarked;
