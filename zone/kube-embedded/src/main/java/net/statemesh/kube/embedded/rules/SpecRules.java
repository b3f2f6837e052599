// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.Cause;

/**
 * The base rules of declarative kinds: objects are stored in canonical form, count generations by default, and are
 * created without a status.
 */
abstract class SpecRules implements KindRules {
    @Override
    public final void normalize(ObjectNode object, Schema schema) {
        CanonicalForm.apply(object, schema);
    }

    @Override
    public boolean countsGenerations() {
        return true;
    }

    @Override
    public void prepareCreate(ObjectNode object) {
        object.remove("status");
    }

    @Override
    public final void validate(ObjectNode object, List<Cause> causes) {
        check(object, new FieldChecks(causes));
    }

    @Override
    public final void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        checkUpdate(next, before, new FieldChecks(causes));
    }

    abstract void check(ObjectNode object, FieldChecks fields);

    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {}
}
