// SPDX-License-Identifier: Apache-2.0
/**
 * The S3 operations. {@link net.statemesh.objects.s3.S3Api} authenticates a request, and {@code Routes} lists what it
 * can do.
 */
@NullMarked
package net.statemesh.objects.s3;

import org.jspecify.annotations.NullMarked;
