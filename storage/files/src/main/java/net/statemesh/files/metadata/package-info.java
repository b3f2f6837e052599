// SPDX-License-Identifier: Apache-2.0
/**
 * The POSIX rules, as functions over ordered records. This package has no clock, I/O or threads. Start with {@link
 * net.statemesh.files.metadata.Rules}; {@link net.statemesh.files.metadata.RecordKeys} lists the records.
 */
@NullMarked
package net.statemesh.files.metadata;

import org.jspecify.annotations.NullMarked;
