// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationsTest {
    @Test
    void membersSeeEachCrashOnceAcrossPages() {
        TestConsole console = TestConsole.reset();
        String ada = console.name("ada");
        String project = console.project(ada);
        String now = Instant.now().toString();
        for (int i = 0; i < 21; i++) {
            ObjectNode history = TokenAccounts.object(ApiGroup.API_VERSION, "History", "application.web" + i);
            var entries = history.putObject("spec")
                    .put("kind", "Application")
                    .put("name", "web" + i)
                    .putArray("entries");
            Stream.of("Scheduled", "BackOff", "BackOff")
                    .forEach(reason -> entries.addObject()
                            .put("first", now)
                            .put("last", now)
                            .put("reason", reason));
            console.administrator()
                    .create("/apis/" + ApiGroup.API_VERSION + "/namespaces/" + project + "/histories", history);
        }
        String path = "/api/projects/" + project + "/notifications";

        assertThat(console.signedIn(ada).get(path).expect(200).json().findValuesAsText("title"))
                .hasSize(21)
                .contains("The application web9 keeps crashing");
        console.signedIn(console.name("eve")).get(path).expect(403);
    }

    @ParameterizedTest
    @CsvSource({
        "Pending, Starting, ''",
        "Ready, '', ''",
        "Ready, BackupPending, ''",
        "Ready, ArchiveFailing, The database shop needs attention",
        "Failed, Invalid, The database shop has failed"
    })
    void databaseNotifiesOnlyOfTrouble(String phase, String reason, String title) {
        ObjectNode database = TokenAccounts.object(ApiGroup.API_VERSION, "Database", "shop");
        database.putObject("status").put("phase", phase).put("reason", reason);

        assertThat(Notification.ofDatabase(database)
                        .map(Notification::title)
                        .findAny()
                        .orElse(""))
                .isEqualTo(title);
    }

    @Test
    void onlyFailedBuildsAndBackupsNotify() {
        ObjectNode object = Json.object();
        object.putObject("spec").put("source", "shop");
        ObjectNode status =
                object.putObject("status").put("phase", "Superseded").put("claim", "data");
        assertThat(Stream.concat(Notification.ofBuild(object), Notification.ofVolume(object)))
                .isEmpty();

        status.put("phase", "Failed").putObject("backup").put("failure", "The bucket is full.");

        assertThat(Stream.concat(Notification.ofBuild(object), Notification.ofVolume(object)))
                .map(Notification::title)
                .containsExactly("A build of shop failed", "The backup of the volume data failed");
    }

    @Test
    void anotherJobOrReleaseIsANewProblemAndARepetitionIsNot() {
        ObjectNode history = Json.object();
        var entries = history.putObject("spec").put("kind", "Application").putArray("entries");
        Stream.of(
                        "01|RunFailed|run shop-1-report-20270110-0100 failed",
                        "02|RunFailed|run shop-1-report-20270110-0200 failed",
                        "03|RunFailed|run shop-1-prune-20270110-0300 failed",
                        "04|BackOff|",
                        "05|BackOff|",
                        "06|Released|",
                        "07|BackOff|")
                .map(line -> line.split("\\|", -1))
                .forEach(parts -> entries.addObject()
                        .put("last", "2027-01-10T" + parts[0] + ":00:00Z")
                        .put("reason", parts[1])
                        .put("message", parts[2]));

        List<String> ids = Notification.ofHistory(history).map(Notification::id).toList();

        assertThat(ids).map(ids::indexOf).containsExactly(0, 0, 2, 3, 3, 5);
    }
}
