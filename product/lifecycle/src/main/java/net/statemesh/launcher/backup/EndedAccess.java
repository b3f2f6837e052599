// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.util.List;

/**
 * The access of a backup that a restore has ended.
 *
 * @param compared whether the zone's newer API store was readable; otherwise all access has ended
 * @param users those whose credentials no longer work
 * @param blocked the users of a wallet or the OIDC provider who can no longer sign in
 * @param members each as {@code PROJECT/USER}
 * @param deployTokens each as {@code PROJECT/NAME}
 * @param credentials the bucket keys and database passwords that have new values, each as {@code PROJECT/SECRET}
 * @param grants what was open to the public or to other projects, each as {@code PROJECT/KIND/NAME}
 */
public record EndedAccess(
        boolean compared,
        List<String> users,
        List<String> blocked,
        List<String> members,
        List<String> deployTokens,
        List<String> credentials,
        List<String> grants) {}
