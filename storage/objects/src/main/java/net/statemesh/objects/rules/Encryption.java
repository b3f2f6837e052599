// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import org.jspecify.annotations.Nullable;

/**
 * The server encrypts nothing itself, and relies on its volume's AES-256 encryption with a key that the zone manages.
 * Clients can ask only for that.
 */
public final class Encryption {
    public static final String ROOT = "ServerSideEncryptionConfiguration";
    public static final String HEADER = "x-amz-server-side-encryption";
    public static final String ALGORITHM = "AES256";

    private static final String DEFAULT = "ApplyServerSideEncryptionByDefault";

    private Encryption() {}

    public static void requireAlgorithm(String field, @Nullable String algorithm) {
        if (algorithm != null && !algorithm.equals(ALGORITHM)) {
            throw S3Error.NOT_IMPLEMENTED.with(field + " is '" + algorithm + "', but only " + ALGORITHM
                    + " is implemented. For keys of your own, encrypt in the client.");
        }
    }

    /** A bucket key only concerns KMS, so both of its values are accepted. */
    static void check(Xml document) {
        Xml rule = document.only("Rule").get("Rule").only(DEFAULT, "BucketKeyEnabled");
        Xml method = rule.find(DEFAULT);
        if (method != null) {
            requireAlgorithm("SSEAlgorithm", method.get("SSEAlgorithm").text().strip());
            method.only("SSEAlgorithm");
        }
        rule.all("BucketKeyEnabled").forEach(flag -> flag.oneOf("true", "false"));
    }

    /** What S3 returns for a bucket that has no configuration of its own. */
    public static byte[] defaultDocument() {
        return new XmlWriter(ROOT)
                .open("Rule")
                .open(DEFAULT)
                .add("SSEAlgorithm", ALGORITHM)
                .close()
                .add("BucketKeyEnabled", false)
                .finish();
    }
}
