// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal, throws } from "node:assert/strict";
import { test } from "node:test";
import { type Database, requireNoRestoreFrom } from "../../../main/web/api/databases";
import { commandLine, commandWords } from "../../../main/web/core/commands";
import { planLines } from "../../../main/web/core/labels";
import { restoreTime, utcText } from "../../../main/web/core/recovery";

test("only a command with a shell's syntax runs in a shell", () => {
  deepEqual([commandWords(" "), commandWords(" /app  --port=80\n")], [[], ["/app", "--port=80"]]);
  for (const line of ["a && b", "a\nb", "a $PORT", "A=1 b", "exec a", "a 'b c'"]) {
    deepEqual(commandWords(line), ["sh", "-c", line]);
    equal(commandLine(commandWords(line)), line);
  }
  equal(commandLine(["echo", "it's $$", ""]), "echo 'it'\\''s $' ''");
});

test("a restore accepts only times in UTC that are not before the backups or in a gap", () => {
  const windows = [
    { from: "2027-01-01T10:00:00.5Z", to: "2027-01-01T11:00:00Z" },
    { from: "2027-01-01T12:00:00Z", to: "2027-01-01T13:00:00Z" },
  ];
  const typed = ["", utcText("2027-01-01T10:00:00.5Z", Math.ceil), "2027-01-01 13:01", "2027-01-01 12:00:00.123456+00"];
  deepEqual(
    typed.map((time) => restoreTime(time, windows)),
    [undefined, "2027-01-01T10:00:01Z", "2027-01-01T13:01:00Z", "2027-01-01T12:00:00.123456Z"],
  );
  for (const time of ["2027-01-01 10:00", "2027-01-01 11:30"]) throws(() => restoreTime(time, windows), /do not cover/);
  for (const time of ["2027-02-30 10:00", "2027-01-01 12:30+02:00", "yesterday"])
    throws(() => restoreTime(time, windows), /must be a time in UTC/);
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

test("an archive cannot be erased until a restore from it has finished", () => {
  const archive = { metadata: { name: "db-shop-1", labels: { "statemesh.net/database": "shop" } } } as unknown as Database;
  const erase = (database: string, initialized: boolean) =>
    requireNoRestoreFrom(archive, [
      { metadata: { name: "copy" }, spec: { restore: { database } }, status: { server: { initialized } } } as Database,
    ]);
  throws(() => erase("shop", false), /copy is being restored/);
  throws(() => erase("db-shop-1", false), /copy is being restored/);
  deepEqual([erase("shop", true), erase("other", false)], [undefined, undefined]);
});
