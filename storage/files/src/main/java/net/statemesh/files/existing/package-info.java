// SPDX-License-Identifier: Apache-2.0
/**
 * A read-only view of the objects that are already in a bucket, under their own names. It needs no metadata service.
 */
@NullMarked
package net.statemesh.files.existing;

import org.jspecify.annotations.NullMarked;
