// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.util.List;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;

/**
 * The settings of features that this server lacks. Tools read all settings of a bucket, so each has S3's response for
 * an unset value. A request can turn such a feature off, but not on.
 */
final class UnsetSettings {
    private static final String ACCELERATE = "AccelerateConfiguration";
    private static final String LOGGING = "BucketLoggingStatus";
    private static final String NOTIFICATION = "NotificationConfiguration";
    private static final String PAYMENT = "RequestPaymentConfiguration";

    private UnsetSettings() {}

    static List<Route> routes() {
        return List.of(
                Routes.bucket("GET", "accelerate", Action.GET_ACCELERATE, empty(ACCELERATE)),
                Routes.bucket("PUT", "accelerate", Action.PUT_ACCELERATE, turnOff(ACCELERATE, "Status", "Suspended")),
                Routes.bucket("GET", "logging", Action.GET_BUCKET_LOGGING, empty(LOGGING)),
                Routes.bucket("PUT", "logging", Action.PUT_BUCKET_LOGGING, clear(LOGGING)),
                Routes.bucket("GET", "notification", Action.GET_BUCKET_NOTIFICATION, empty(NOTIFICATION)),
                Routes.bucket("PUT", "notification", Action.PUT_BUCKET_NOTIFICATION, clear(NOTIFICATION))
                        .with("x-amz-skip-destination-validation"),
                Routes.bucket(
                        "GET",
                        "requestPayment",
                        Action.GET_BUCKET_REQUEST_PAYMENT,
                        call -> call.respond(new XmlWriter(PAYMENT).add("Payer", "BucketOwner"))),
                Routes.bucket(
                        "PUT",
                        "requestPayment",
                        Action.PUT_BUCKET_REQUEST_PAYMENT,
                        turnOff(PAYMENT, "Payer", "BucketOwner")),
                Routes.bucket("GET", "replication", Action.GET_REPLICATION, _ -> {
                    throw S3Error.REPLICATION_CONFIGURATION_NOT_FOUND.with("The bucket is not replicated to another.");
                }),
                Routes.bucket(
                        "DELETE",
                        "replication",
                        Action.PUT_REPLICATION,
                        call -> call.response().respond(204)),
                emptyList("analytics", Action.GET_ANALYTICS, "ListBucketAnalyticsConfigurationResult"),
                emptyList(
                        "intelligent-tiering",
                        Action.GET_INTELLIGENT_TIERING,
                        "ListBucketIntelligentTieringConfigurationsOutput"),
                emptyList("inventory", Action.GET_INVENTORY, "ListInventoryConfigurationsResult"),
                emptyList("metrics", Action.GET_METRICS, "ListMetricsConfigurationsResult"));
    }

    private static Route.Operation empty(String root) {
        return call -> call.respond(new XmlWriter(root));
    }

    private static Route emptyList(String selector, Action action, String root) {
        return Routes.bucket("GET", selector, action, call -> {
                    if (call.parameter("id") != null) {
                        throw S3Error.NO_SUCH_CONFIGURATION.with("The bucket does not have this configuration.");
                    }
                    call.respond(new XmlWriter(root).add("IsTruncated", false));
                })
                .with("id", "continuation-token");
    }

    private static Route.Operation clear(String root) {
        return call -> {
            List<Xml> elements =
                    Xml.parse(call.document(Call.MAX_SETTING_BYTES), root).children();
            if (!elements.isEmpty()) {
                throw S3Error.NOT_IMPLEMENTED.with("The element "
                        + elements.getFirst().name() + " is not implemented. " + root + " must be empty.");
            }
            call.response().respond(200);
        };
    }

    private static Route.Operation turnOff(String root, String element, String off) {
        return call -> {
            String value = Xml.parse(call.document(Call.MAX_SETTING_BYTES), root)
                    .only(element)
                    .textOf(element);
            if (value != null && !value.strip().equals(off)) {
                throw S3Error.NOT_IMPLEMENTED.with(
                        element + " is '" + value + "', but only " + off + " is implemented.");
            }
            call.response().respond(200);
        };
    }
}
