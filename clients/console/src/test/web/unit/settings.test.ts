// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { type Database, presentSize } from "../../../main/web/api/databases";
import { consoleText } from "../../../main/web/core/advice";
import { commandLine, commandWords } from "../../../main/web/core/commands";
import { planLines } from "../../../main/web/core/labels";
import { withOffset } from "../../../main/web/core/recovery";

test("only a command with a shell's syntax runs in a shell", () => {
  deepEqual([commandWords(" "), commandWords(" /app  --port=80\n")], [[], ["/app", "--port=80"]]);
  for (const line of ["a && b", "a\nb", "a $PORT", "A=1 b", "exec a", "a 'b c'"]) {
    deepEqual(commandWords(line), ["sh", "-c", line]);
    equal(commandLine(commandWords(line)), line);
  }
  equal(commandLine(["echo", "it's $$", ""]), "echo 'it'\\''s $' ''");
});

test("a restore time without a zone is in the browser's", () => {
  const typed = ["", "2027-01-01 13:01", "2027-01-01 12:00:00 UTC", "2027-01-01 12:30+02:00", "yesterday"];
  deepEqual(
    typed.map((time) => withOffset(time, () => -210)),
    ["", "2027-01-01T13:01-03:30", "2027-01-01 12:00:00 UTC", "2027-01-01 12:30+02:00", "yesterday"],
  );
});

test("a database whose volume has grown is resized from that size", () => {
  const database = (volumeBytes: number) => ({ spec: { size: "1500M" }, status: { volumeBytes } }) as Database;
  deepEqual(
    [0, 1431 * 2 ** 20, 5 * 2 ** 30].map((size) => presentSize(database(size)).size),
    ["1500M", "1500M", "5Gi"],
  );
});

test("the problems of a backup folder name the fields of the form", () => {
  for (const message of [
    "set the AWS_SECRET_ACCESS_KEY that belongs to the access key",
    "check AWS_ACCESS_KEY_ID; a temporary key also needs AWS_SESSION_TOKEN",
    "if it has that, check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
    "set STATEMESH_BACKUP_PASSPHRASE to the one that they were made with",
    "no backup matches --at '20261224' --volume 'db'; the folder has none",
  ]) {
    equal(/AWS_|STATEMESH_|--/.test(consoleText(message)), false, message);
  }
});

test("a review has no API paths", () => {
  const lines = {
    "containers[a].readinessProbe.http.path = /up": "Health check, path: /up",
    "containers[a].command[0] = serve": "Start command, word 1: serve",
    "containers[a].env[URL].secret.name = database.old → database.new": "Attached database: new",
    "schedules[report].run.timeoutSeconds = 5": "Job report, timeout seconds: 5",
    "autoscaling.maxReplicas = 3": "Maximum replicas: 3",
    "laterField[0].someName = 1": "Later field 1, some name: 1",
  };
  deepEqual(
    planLines(
      Object.keys(lines).map((line) => `+ ${line}`),
      "a",
    ),
    Object.values(lines),
  );
});
