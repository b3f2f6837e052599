// SPDX-License-Identifier: Apache-2.0
/** The router's health and metrics endpoints. */
@NullMarked
package net.statemesh.ingress.admin;

import org.jspecify.annotations.NullMarked;
