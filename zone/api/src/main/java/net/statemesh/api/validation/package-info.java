// SPDX-License-Identifier: Apache-2.0
/** Validation that OpenAPI schemas cannot express. The CLI and the master share it, so they give the same result. */
@NullMarked
package net.statemesh.api.validation;

import org.jspecify.annotations.NullMarked;
