// SPDX-License-Identifier: Apache-2.0
/**
 * The S3 operations. {@link net.statemesh.objects.s3.S3Api} authenticates a request, and {@code Routes} lists what it
 * can do.
 *
 * <p>A website is served on its bucket's host, to unsigned reads without S3 parameters. It thus has an origin of its
 * own, and needs no further route or certificate.
 */
@NullMarked
package net.statemesh.objects.s3;

import org.jspecify.annotations.NullMarked;
