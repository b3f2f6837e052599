// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.UserNames;

/** Protects the annotations that name the author of a release or a Source, and the creator of a service account. */
final class AuthorPolicies {
    private static final String NAME = "statemesh-authors";
    private static final String USER = "request.userInfo.username";

    /** Scaling and stopping create no release. */
    private static final String CREATES_RELEASE =
            "(oldObject == null || " + Cel.changedKeys("?spec") + ".exists(k, !(k in ['replicas', 'stopped'])))";

    private AuthorPolicies() {}

    /** Sets the author as the embedded API server does. It needs the MutatingAdmissionPolicy API. */
    static MutatingPolicyBuilder recordingAuthors() {
        return recording(NAME, ApiGroup.GROUP, "applications", "!" + Cel.IS_MASTER, CREATES_RELEASE);
    }

    static MutatingPolicyBuilder recordingSourceAuthors() {
        String changesSpec = "(oldObject == null || " + Cel.changedKeys("?spec") + ".size() > 0)";
        return recording("statemesh-source-authors", ApiGroup.GROUP, "sources", "!" + Cel.IS_MASTER, changesSpec);
    }

    static MutatingPolicyBuilder recordingCreators() {
        String hasCreator = "oldObject == null ? !" + USER + ".startsWith('system:serviceaccount:kube-system:') : "
                + Cel.annotation("oldObject", Annotations.AUTHOR) + " != ''";
        return recording("statemesh-account-authors", "", "serviceaccounts", hasCreator, "oldObject == null");
    }

    private static MutatingPolicyBuilder recording(
            String name, String group, String resource, String applies, String isAuthor) {
        String patch = """
                (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}])
                  + [JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey('%s'),
                    value: %s || variables.previous == '' ? %s : variables.previous}]""".formatted(Annotations.AUTHOR, isAuthor, USER);
        return new MutatingPolicyBuilder(name)
                .on(group, resource, CREATE, UPDATE)
                .when("applies", applies)
                .let("previous", Cel.annotation("oldObject", Annotations.AUTHOR))
                .patch(patch);
    }

    /**
     * Lets callers set the annotations only to their own name. The master is exempt, and so is a caller who may
     * impersonate users, so that a backup tool can restore applications.
     */
    static PolicyBuilder checking() {
        return new PolicyBuilder(NAME)
                .on(ApiGroup.GROUP, List.of("applications"), CREATE, UPDATE)
                .when("not-master", "!" + Cel.IS_MASTER)
                .let("isExempt", "authorizer.group('').resource('users').check('impersonate').allowed()")
                .let(
                        "account",
                        USER + ".startsWith('system:serviceaccount:') ? " + USER + ".split(':') : ['', '', '', '']")
                // This is UserNames.display.
                .let("shortName", """
                        variables.account[2] == '%s' ? variables.account[3]
                          : variables.account[3].startsWith('%s') ? 'token:' + variables.account[3].substring(%d) : %s
                        """.formatted(
                                UserNames.NAMESPACE,
                                UserNames.DEPLOY_TOKEN_PREFIX,
                                UserNames.DEPLOY_TOKEN_PREFIX.length(),
                                USER))
                .let("author", Cel.annotation("object", Annotations.AUTHOR))
                .let("changedBy", Cel.annotation("object", Annotations.CHANGED_BY))
                .require(
                        "variables.author in ['', %s] || (variables.author == %s && !%s) || variables.isExempt"
                                .formatted(USER, Cel.annotation("oldObject", Annotations.AUTHOR), CREATES_RELEASE),
                        "the annotation " + Annotations.AUTHOR + " is ${variables.author}, but you are ${" + USER
                                + "}; remove it")
                .require(
                        "variables.changedBy in ['', variables.shortName, "
                                + Cel.annotation("oldObject", Annotations.CHANGED_BY) + "] || variables.isExempt",
                        "the annotation " + Annotations.CHANGED_BY
                                + " is ${variables.changedBy}, but you are ${variables.shortName}; remove it");
    }
}
