// SPDX-License-Identifier: Apache-2.0
/**
 * Templates: compose files with generated secrets. Start with {@code TemplateCatalog}.
 *
 * <p>No controller manages an instance, because it would undo the customer's later changes.
 */
@NullMarked
package net.statemesh.cli.template;

import org.jspecify.annotations.NullMarked;
