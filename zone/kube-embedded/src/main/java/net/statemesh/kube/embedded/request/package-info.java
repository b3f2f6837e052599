// SPDX-License-Identifier: Apache-2.0
/** Parsing of a request's verb, path, options and body. */
@NullMarked
package net.statemesh.kube.embedded.request;

import org.jspecify.annotations.NullMarked;
