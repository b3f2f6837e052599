// SPDX-License-Identifier: Apache-2.0
/** Pure planning of the health member pods beside kubelets. */
@NullMarked
package net.statemesh.zone.plan.member;

import org.jspecify.annotations.NullMarked;
