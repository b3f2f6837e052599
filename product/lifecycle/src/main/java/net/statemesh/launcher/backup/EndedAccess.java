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
 */
public record EndedAccess(
        boolean compared, List<String> users, List<String> blocked, List<String> members, List<String> deployTokens) {}
