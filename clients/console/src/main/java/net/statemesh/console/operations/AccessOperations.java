// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import java.time.InstantSource;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.access.MemberChanges;
import net.statemesh.cli.operation.access.PayerChanges;
import net.statemesh.cli.operation.access.PrimaryOwner;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;
import net.statemesh.console.projects.SelfService;

/** Changes of a project's members and payer. */
final class AccessOperations {
    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.of(
            "add-member",
            request -> withRole(request, members(request)::add),
            "change-role",
            request -> withRole(request, members(request)::setRole),
            "remove-member",
            AccessOperations::removeMember,
            "replace-owner",
            AccessOperations::replaceOwner,
            "link-wallet",
            AccessOperations::linkWallet,
            "unlink-wallet",
            request -> payer(request).unlink());

    private AccessOperations() {}

    private static Operation<?> withRole(
            OperationRequest request, BiFunction<String, ProjectRole, Operation<?>> change) {
        RequestFields fields = request.fields("user", "role");
        return change.apply(
                fields.required("user"),
                ProjectRole.ofWord(fields.required("role"))
                        .orElseThrow(() -> ConsoleErrors.invalid("input.role", "owner, developer or viewer")));
    }

    private static Operation<?> removeMember(OperationRequest request) {
        return members(request)
                .remove(
                        request.fields("user").required("user"),
                        () -> new SelfService(request.zone(), InstantSource.system())
                                .leave(request.caller(), request.api(), request.project()));
    }

    private static Operation<?> replaceOwner(OperationRequest request) {
        return new PrimaryOwner(request.api(), request.project())
                .replace(request.fields("user").required("user"), Json.object());
    }

    /** The wallet signs after the user has seen the plan, so only the run has a signature. */
    private static Operation<?> linkWallet(OperationRequest request) {
        RequestFields fields = request.fields("wallet", "signature");
        return payer(request).link(fields.required("wallet"), _ -> fields.required("signature"));
    }

    private static MemberChanges members(OperationRequest request) {
        return new MemberChanges(request.api(), request.project());
    }

    private static PayerChanges payer(OperationRequest request) {
        return new PayerChanges(() -> BillingApi.require(request.api()), request.project());
    }
}
