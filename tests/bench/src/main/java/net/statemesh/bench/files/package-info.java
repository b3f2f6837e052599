// SPDX-License-Identifier: Apache-2.0
/** Measures the shared file system beside s3fs, and beside the store that both use. */
@NullMarked
package net.statemesh.bench.files;

import org.jspecify.annotations.NullMarked;
