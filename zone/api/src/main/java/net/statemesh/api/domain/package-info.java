// SPDX-License-Identifier: Apache-2.0
/** Customers' own domains, and certificates that public authorities have issued. */
@NullMarked
package net.statemesh.api.domain;

import org.jspecify.annotations.NullMarked;
