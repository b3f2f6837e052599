// SPDX-License-Identifier: Apache-2.0
/**
 * End-to-end tests of the packaged product. They use only its CLI and third-party clients such as kubectl and curl.
 *
 * <p>Start with {@code Zone}, the fixture that starts a zone, and {@code ZonePromises}, the tests that run on both a local
 * zone and a real Kubernetes cluster. Run them as root with {@code ./build verify}.
 * The package {@code journeys} has the tests that CI runs.
 */
@NullMarked
package net.statemesh.acceptance;

import org.jspecify.annotations.NullMarked;
