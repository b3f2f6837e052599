// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import java.util.Arrays;
import java.util.stream.Collectors;
import net.statemesh.objects.protocol.S3Error;

/**
 * The condition keys of policies. The source address and the transport are missing on purpose: only a proxy's headers
 * could state them, and a client that connects directly can forge those.
 */
public enum ConditionKey {
    PREFIX("s3:prefix"),
    DELIMITER("s3:delimiter"),
    MAX_KEYS("s3:max-keys"),
    VERSION_ID("s3:VersionId"),
    IF_MATCH("s3:if-match"),
    IF_NONE_MATCH("s3:if-none-match"),
    COPY_SOURCE("s3:x-amz-copy-source"),
    REFERER("aws:Referer"),
    USER_AGENT("aws:UserAgent");

    private final String policyName;

    ConditionKey(String policyName) {
        this.policyName = policyName;
    }

    static ConditionKey parse(String name) {
        return Arrays.stream(values())
                .filter(key -> key.policyName.equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> S3Error.NOT_IMPLEMENTED.with("The condition key '" + name
                        + "' is not implemented. The supported keys are "
                        + Arrays.stream(values()).map(key -> key.policyName).collect(Collectors.joining(", ")) + "."));
    }
}
