// SPDX-License-Identifier: Apache-2.0
/** What the router does for an entrypoint, beyond passing things on. */
@NullMarked
package net.statemesh.api.route;

import org.jspecify.annotations.NullMarked;
