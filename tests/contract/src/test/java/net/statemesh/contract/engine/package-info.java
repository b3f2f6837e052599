// SPDX-License-Identifier: Apache-2.0
/** The API servers under test, and the plain HTTP client that the tests use. Start with {@code Engine}. */
@NullMarked
package net.statemesh.contract.engine;

import org.jspecify.annotations.NullMarked;
