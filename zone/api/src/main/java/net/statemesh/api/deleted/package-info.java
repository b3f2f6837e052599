// SPDX-License-Identifier: Apache-2.0
/** The DeletedStore resource, through which a deleted bucket, file system or database is restored or purged. */
@NullMarked
package net.statemesh.api.deleted;

import org.jspecify.annotations.NullMarked;
