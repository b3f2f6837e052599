// SPDX-License-Identifier: Apache-2.0
/**
 * The CEL validation rules of CustomResourceDefinitions ({@code x-kubernetes-validations}). The library cel-java
 * parses, type-checks and evaluates expressions. This package adds what Kubernetes defines on top: types and values
 * from the schema, transition rules, a cost limit and extension functions. Start at
 * {@link net.statemesh.kube.embedded.cel.ValidationRules}.
 *
 * <p>Unlike Kubernetes, the server does not estimate a rule's cost when the CRD is written, because only the
 * administrator can write CRDs.
 */
@NullMarked
package net.statemesh.kube.embedded.cel;

import org.jspecify.annotations.NullMarked;
