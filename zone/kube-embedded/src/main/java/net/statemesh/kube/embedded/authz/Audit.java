// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authz;

import net.statemesh.kube.embedded.authn.User;

/** Is told of everything that somebody wanted to do, and whether they may. Called by the threads of requests: it must be quick. */
@FunctionalInterface
public interface Audit {
    /** Nobody wants to know. */
    Audit NONE = (user, wanted, allowed) -> {};

    void decided(User user, Attributes wanted, boolean allowed);

    /** Whether {@link #performed} should be told of such a request. */
    default boolean follows(User user, Attributes wanted) {
        return false;
    }

    /** Is told of a request that has succeeded, or whose stream is about to start. A created object has its name in {@code done}. */
    default void performed(User user, Attributes done, boolean dryRun) {}

    /** The same answers as before, each of which this is told. */
    default Authorizer over(Authorizer authorizer) {
        return (user, wanted) -> {
            Authorizer.Decision decision = authorizer.decide(user, wanted);
            decided(user, wanted, decision.allowed());
            return decision;
        };
    }
}
