// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectUsersTest {
    @ParameterizedTest
    @CsvSource({
        "'', , false, '', false",
        "'', first, false, ada=first, false",
        "ada=first, , false, ada=first:revoked, false",
        "ada=first, second, false, ada=first:revoked, true",
        "ada=first:revoked, second, false, ada=first:revoked, true",
        "ada=first:revoked, second, true, ada=second, false",
        "ada=first:revoked, first, false, ada=first, false"
    })
    void aRolePassesToANamesakeOnlyOnRequest(
            String before, String uid, boolean mayInherit, String after, boolean isRefused) {
        ProjectUsers users = ProjectUsers.parse(before);
        Optional<ProjectUsers.Account> account =
                Optional.ofNullable(uid).map(found -> new ProjectUsers.Account(found, mayInherit));

        assertThat(users.next(List.of("ada"), _ -> account).text()).isEqualTo(after);
        assertThat(account.filter(found -> users.refuses("ada", found)).isPresent())
                .isEqualTo(isRefused);
    }

    @Test
    void aNameIsForgottenWithItsRole() {
        assertThat(ProjectUsers.parse("ada=first:revoked,bob=second")
                        .next(List.of("bob"), _ -> Optional.empty())
                        .text())
                .isEqualTo("bob=second:revoked");
    }
}
