// SPDX-License-Identifier: Apache-2.0
/** The Bucket resource, and the names that the master and clients agree on for it. */
@NullMarked
package net.statemesh.api.bucket;

import org.jspecify.annotations.NullMarked;
