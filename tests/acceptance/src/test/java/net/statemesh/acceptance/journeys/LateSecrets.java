// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import net.statemesh.acceptance.Actor;

/** Makes the API server hold the nodes' requests for the Secrets of a project, by sending them to a priority level without capacity. */
final class LateSecrets implements AutoCloseable {
    private final Actor admin;

    LateSecrets(Actor admin, String project) {
        this.admin = admin;
        String objects = """
                apiVersion: flowcontrol.apiserver.k8s.io/v1
                kind: PriorityLevelConfiguration
                metadata: {name: late-secrets}
                spec:
                  type: Limited
                  limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: {type: Queue, queuing: {}}}
                ---
                apiVersion: flowcontrol.apiserver.k8s.io/v1
                kind: FlowSchema
                metadata: {name: late-secrets}
                spec:
                  matchingPrecedence: 2
                  priorityLevelConfiguration: {name: late-secrets}
                  rules:
                  - subjects: [{kind: Group, group: {name: 'system:nodes'}}]
                    resourceRules: [{verbs: ['*'], apiGroups: [''], resources: [secrets], namespaces: [%s]}]
                """.formatted(project);
        admin.run(
                        "sh",
                        "-c",
                        "printf %s \"$1\" | kubectl --kubeconfig \"$0\" create -f -",
                        admin.kubeconfig().toString(),
                        objects)
                .succeeded();
        admin.kubectl("wait", "--for=condition=Dangling=False", "--timeout=5m", "flowschema/late-secrets")
                .succeeded();
    }

    @Override
    public void close() {
        admin.kubectl("delete", "flowschema,prioritylevelconfiguration", "late-secrets")
                .succeeded();
    }
}
