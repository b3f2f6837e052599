// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.login.Caller;
import net.statemesh.console.zone.ZoneAccess;

/**
 * What a page has asked for.
 *
 * @param api has only the caller's token
 */
record OperationRequest(ApiClient api, String project, JsonNode input, Caller caller, ZoneAccess zone) {
    /** The input, which may have only the accepted fields. */
    RequestFields fields(String... accepted) {
        return new RequestFields(input, "input.", List.of(accepted));
    }
}
