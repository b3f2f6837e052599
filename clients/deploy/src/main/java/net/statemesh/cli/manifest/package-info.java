// SPDX-License-Identifier: Apache-2.0
/**
 * Reads YAML and JSON manifests strictly. Input that the zone would not understand is rejected here, with its line
 * number.
 */
@NullMarked
package net.statemesh.cli.manifest;

import org.jspecify.annotations.NullMarked;
