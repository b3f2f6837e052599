// SPDX-License-Identifier: Apache-2.0
/** Authentication by client certificate and service account token. */
@NullMarked
package net.statemesh.kube.embedded.authn;

import org.jspecify.annotations.NullMarked;
