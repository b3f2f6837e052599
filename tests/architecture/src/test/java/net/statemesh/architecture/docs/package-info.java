// SPDX-License-Identifier: Apache-2.0
/**
 * Generates the reference pages and checks the documentation against the code: links, anchors, example commands and error codes.
 * Start with {@code GeneratedPagesTest}. With {@code -Dregenerate=true} it rewrites the generated pages instead of failing.
 */
@NullMarked
package net.statemesh.architecture.docs;

import org.jspecify.annotations.NullMarked;
