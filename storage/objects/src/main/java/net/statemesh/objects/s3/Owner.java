// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.util.List;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.XmlWriter;
import org.jspecify.annotations.Nullable;

/** The project owns every bucket and object, as with S3's setting "bucket owner enforced". */
final class Owner {
    private static final String NAME = "project";

    private Owner() {}

    static XmlWriter add(XmlWriter xml, String element) {
        return xml.open(element).add("ID", NAME).add("DisplayName", NAME).close();
    }

    static XmlWriter accessControlList() {
        return add(new XmlWriter("AccessControlPolicy"), "Owner")
                .open("AccessControlList")
                .open("Grant")
                .open("Grantee", " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"CanonicalUser\"")
                .add("ID", NAME)
                .add("DisplayName", NAME)
                .close()
                .add("Permission", "FULL_CONTROL");
    }

    /** Accepts the canned ACLs that grant nothing to others. */
    static void requirePrivate(@Nullable String acl) {
        if (acl != null
                && !List.of("", "private", "bucket-owner-full-control", "bucket-owner-read")
                        .contains(acl)) {
            throw S3Error.NOT_IMPLEMENTED.with(
                    "The ACL '" + acl + "' is not implemented. Grant access with a bucket policy.");
        }
    }
}
