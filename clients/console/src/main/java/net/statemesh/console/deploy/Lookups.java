// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.template.Template;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;

/** Values that the console's pages need and that the zone's libraries define. Nothing here changes the zone. */
final class Lookups {
    private static final int MAX_URL_LENGTH = 1024;

    private Lookups() {}

    static JsonNode templates(ApiClient api) {
        return Json.items(new TemplateCatalog(api).all().stream().map(Template::document));
    }

    /** The key under which the credentials of a backup folder are stored. */
    static JsonNode backupKey(JsonNode body) {
        String url = new RequestFields(body, "", List.of("url")).required("url");
        if (url.length() > MAX_URL_LENGTH || !BackupAccess.URL.matcher(url).matches()) {
            throw ConsoleErrors.invalid(
                    "url", "https://HOST/BUCKET/FOLDER, with names of letters, digits, '.', '_' and '-'");
        }
        return Json.object().put("key", BackupAccess.keyOf(url));
    }
}
