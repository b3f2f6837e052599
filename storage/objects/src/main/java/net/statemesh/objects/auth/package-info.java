// SPDX-License-Identifier: Apache-2.0
/** Authentication of requests, forms and streamed bodies, and verification of what a body claims about itself. */
@NullMarked
package net.statemesh.objects.auth;

import org.jspecify.annotations.NullMarked;
