// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;
import org.jspecify.annotations.Nullable;

/**
 * The settings beside the policy that decide what anonymous callers can do.
 *
 * @param ownership The object ownership, or empty if the bucket has no ownership controls.
 * @param hasPublicAcl Whether the bucket's own ACL is {@code public-read}, which lets anyone list it.
 */
public record PublicAccess(Block block, String ownership, boolean hasPublicAcl) {
    public static final PublicAccess NONE = new PublicAccess(Block.NONE, "", false);
    public static final String BLOCK_ROOT = "PublicAccessBlockConfiguration";
    public static final String OWNERSHIP_ROOT = "OwnershipControls";
    public static final String OWNER_ENFORCED = "BucketOwnerEnforced";

    /** A public access block. Two settings refuse new grants, and two suspend the existing ones. */
    public record Block(boolean refusesAcls, boolean ignoresAcls, boolean refusesPolicy, boolean ignoresPolicy) {
        static final Block NONE = new Block(false, false, false, false);

        static Block parse(Xml document) {
            document.only("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets");
            return new Block(
                    isSet(document.find("BlockPublicAcls")),
                    isSet(document.find("IgnorePublicAcls")),
                    isSet(document.find("BlockPublicPolicy")),
                    isSet(document.find("RestrictPublicBuckets")));
        }

        private static boolean isSet(@Nullable Xml flag) {
            return flag != null && flag.oneOf("true", "false").equals("true");
        }
    }

    PublicAccess withBlock(byte @Nullable [] document) {
        return new PublicAccess(
                document == null ? Block.NONE : Block.parse(Xml.parse(document, BLOCK_ROOT)), ownership, hasPublicAcl);
    }

    PublicAccess withOwnership(byte @Nullable [] document) {
        String chosen = document == null
                ? ""
                : Xml.parse(document, OWNERSHIP_ROOT)
                        .only("Rule")
                        .get("Rule")
                        .only("ObjectOwnership")
                        .get("ObjectOwnership")
                        .oneOf(OWNER_ENFORCED, "BucketOwnerPreferred", "ObjectWriter");
        return new PublicAccess(block, chosen, hasPublicAcl);
    }

    PublicAccess withPublicAcl(boolean isPublic) {
        return new PublicAccess(block, ownership, isPublic);
    }

    public boolean disablesAcls() {
        return ownership.equals(OWNER_ENFORCED);
    }

    /** Whether the stored {@code public-read} ACLs are in force. */
    public boolean obeysAcls() {
        return !disablesAcls() && !block.ignoresAcls;
    }

    public boolean letsAnyoneList() {
        return hasPublicAcl && obeysAcls();
    }

    public void requireUnblockedAcls() {
        if (block.refusesAcls) {
            throw S3Error.ACCESS_DENIED.with(
                    "The ACL is public-read, but the bucket's public access block sets BlockPublicAcls. Omit the ACL, or change the block.");
        }
    }

    public void requireEnabledAcls() {
        if (disablesAcls()) {
            throw S3Error.ACL_NOT_SUPPORTED.with("The ACL is public-read, but the bucket's object ownership is "
                    + OWNER_ENFORCED + ". Omit the ACL, or change the ownership controls.");
        }
    }
}
