// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

/** Thrown if a form shares a factor with its discriminant, which is then composite. */
final class CompositeDiscriminantException extends ArithmeticException {
    CompositeDiscriminantException() {
        super("the discriminant is not prime");
    }
}
