// SPDX-License-Identifier: Apache-2.0
/**
 * The values that the metadata service stores and exchanges with its clients. Start with
 * {@link net.statemesh.files.model.Request}.
 */
@NullMarked
package net.statemesh.files.model;

import org.jspecify.annotations.NullMarked;
