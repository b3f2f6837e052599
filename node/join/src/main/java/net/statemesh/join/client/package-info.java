// SPDX-License-Identifier: Apache-2.0
/** What an operator's machine runs to enroll, to renew its certificates and to reach the API servers. */
@NullMarked
package net.statemesh.join.client;

import org.jspecify.annotations.NullMarked;
