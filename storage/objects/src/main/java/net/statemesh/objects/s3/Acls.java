// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.io.IOException;
import java.util.List;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.rules.PublicAccess;
import org.jspecify.annotations.Nullable;

/** Reads and writes access control lists. An ACL is either private or {@code public-read}. */
final class Acls {
    static final String HEADER = "x-amz-acl";

    private static final String ROOT = "AccessControlPolicy";
    private static final String ALL_USERS = "http://acs.amazonaws.com/groups/global/AllUsers";
    private static final String TYPE = " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=";
    private static final List<String> PRIVATE =
            List.of("", "private", "bucket-owner-full-control", "bucket-owner-read");
    private static final int MAX_DOCUMENT_BYTES = 32 << 10;

    private Acls() {}

    static XmlWriter document(boolean isPublic) {
        XmlWriter xml = Owner.add(new XmlWriter(ROOT), "Owner")
                .open("AccessControlList")
                .open("Grant")
                .open("Grantee", TYPE + "\"CanonicalUser\"")
                .add("ID", Owner.NAME)
                .add("DisplayName", Owner.NAME)
                .close()
                .add("Permission", "FULL_CONTROL")
                .close();
        return isPublic
                ? xml.open("Grant")
                        .open("Grantee", TYPE + "\"Group\"")
                        .add("URI", ALL_USERS)
                        .close()
                        .add("Permission", "READ")
                : xml;
    }

    /** Whether a canned ACL is {@code public-read}. It refuses all other grants beyond the owner. */
    static boolean isPublic(@Nullable String canned) {
        if (canned == null || PRIVATE.contains(canned)) {
            return false;
        }
        if (!canned.equals("public-read")) {
            throw S3Error.NOT_IMPLEMENTED.with(
                    "The ACL '" + canned + "' is not implemented. Use private or public-read, or a bucket policy.");
        }
        return true;
    }

    /** Whether PutBucketAcl or PutObjectAcl asks for {@code public-read}, in its header or its document. */
    static boolean asksForPublic(Call call) throws IOException {
        byte[] body = call.document(MAX_DOCUMENT_BYTES);
        String canned = call.header(HEADER);
        if ((canned == null) == (body.length == 0)) {
            throw S3Error.INVALID_REQUEST.with(
                    "The request needs either the header " + HEADER + " or an " + ROOT + " document.");
        }
        if (canned != null) {
            return isPublic(canned);
        }
        Xml document = Xml.parse(body, ROOT).only("Owner", "AccessControlList");
        Xml owner = document.find("Owner");
        if (owner != null && !Owner.NAME.equals(owner.textOf("ID"))) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "Owner.ID is '" + owner.textOf("ID") + "', but must be " + Owner.NAME + ".");
        }
        boolean isPublic = false;
        for (Xml grant : document.get("AccessControlList").only("Grant").all("Grant")) {
            isPublic |= isPublicGrant(grant.only("Grantee", "Permission"));
        }
        return isPublic;
    }

    private static boolean isPublicGrant(Xml grant) {
        Xml grantee = grant.get("Grantee").only("ID", "DisplayName", "URI");
        String permission = grant.get("Permission").oneOf("FULL_CONTROL", "READ", "WRITE", "READ_ACP", "WRITE_ACP");
        String group = grantee.textOf("URI");
        if (group == null
                ? !Owner.NAME.equals(grantee.textOf("ID"))
                : !(group.equals(ALL_USERS) && permission.equals("READ"))) {
            throw S3Error.NOT_IMPLEMENTED.with("The grant of " + permission + " to '"
                    + (group == null ? grantee.textOf("ID") : group)
                    + "' is not implemented. An ACL can only grant READ to AllUsers. Use a bucket policy.");
        }
        return group != null;
    }

    /**
     * Checks a request to make an object public, and returns whether the object must store the ACL. It does not if the
     * bucket is declared public, or disables ACLs and has a policy that publishes the key. Making the bucket private
     * then also hides the object.
     */
    static boolean admitPublicObject(Call call, String key) {
        PublicAccess access = call.bucket().rules().access();
        access.requireUnblockedAcls();
        if (call.bucket().letsAnyoneRead() || (access.disablesAcls() && call.anyoneMayRead(key))) {
            return false;
        }
        access.requireEnabledAcls();
        call.require(Action.PUT_OBJECT_ACL, key);
        return true;
    }
}
