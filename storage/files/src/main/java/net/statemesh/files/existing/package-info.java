// SPDX-License-Identifier: Apache-2.0
/**
 * A read-only view of the objects that are already in a bucket, under their own names. It needs no metadata service.
 *
 * <p>Reads name the object's ETag, so an open file whose object was replaced fails with {@code ESTALE} instead of
 * mixing two versions.
 */
@NullMarked
package net.statemesh.files.existing;

import org.jspecify.annotations.NullMarked;
