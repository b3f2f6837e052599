// SPDX-License-Identifier: Apache-2.0
/**
 * The configuration that a bucket's owner sets through the S3 API, and the decisions that follow from it. This package
 * does no I/O.
 */
@NullMarked
package net.statemesh.objects.rules;

import org.jspecify.annotations.NullMarked;
