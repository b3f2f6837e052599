// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal, ok, throws } from "node:assert/strict";
import { createHash, createHmac } from "node:crypto";
import { test } from "node:test";
import { auditSentence, withSteps } from "../../../main/web/core/audit";
import { monthOf } from "../../../main/web/core/bill";
import { apportion, centsUp, sum } from "../../../main/web/core/money";
import { fundsNotifications } from "../../../main/web/core/notifications";
import { type Hashes, objectPath, parseListing, presign } from "../../../main/web/core/objects";
import { type Problem, unusedName } from "../../../main/web/core/problem";
import { folderPrefix, uploadEach } from "../../../main/web/core/uploads";
import { seeded } from "./seeded";

test("a presigned URL has the signature of the example in the S3 documentation", async () => {
  const hashes: Hashes = {
    digest: async (text) => Uint8Array.from(createHash("sha256").update(text).digest()).buffer,
    hmac: async (key, text) =>
      Uint8Array.from(
        createHmac("sha256", new Uint8Array(key as ArrayBuffer))
          .update(text)
          .digest(),
      ).buffer,
  };
  const access = {
    url: "https://examplebucket.s3.amazonaws.com",
    region: "us-east-1",
    keyId: "AKIAIOSFODNN7EXAMPLE",
    secret: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
  };
  const url = await presign(hashes, access, new Date("2013-05-24"), "GET", "test.txt", { "X-Amz-Expires": "86400" });
  equal(url.slice(-64), "aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404");
});

test("a key never addresses another object", () => {
  equal(objectPath("a b//%2e\\?#(ü)"), "a%20b//%252e%5C%3F%23%28%C3%BC%29");
  for (const key of ["..", "a/../b", "./a", "a/."]) throws(() => objectPath(key));
});

test("a listing has its folders first", () => {
  const object = "<Contents><Key>a%2Bb+%3C</Key><LastModified>t</LastModified><Size>0</Size></Contents>";
  deepEqual(
    parseListing(
      `<Prefix></Prefix><NextContinuationToken>x&amp;</NextContinuationToken>${object}<CommonPrefixes><Prefix>z/</Prefix></CommonPrefixes>`,
    ),
    {
      entries: [{ key: "z/" }, { key: "a+b <", size: 0, changed: "t" }],
      next: "x&",
    },
  );
});

test("charges in cents add up to their total, and each is less than a cent off", () => {
  deepEqual(apportion([4000n, 7000n, 10_000n]), [0n, 10_000n, 10_000n]);
  const below = seeded(1);
  for (let round = 0; round < 2000; round++) {
    const exact = Array.from({ length: below(9) }, () => BigInt(below(90) - 30) * 1000n);
    const shown = apportion(exact);
    equal(sum(shown), (sum(exact) / 10_000n) * 10_000n);
    ok(shown.every((micros, index) => micros % 10_000n === 0n && Math.abs(Number(micros) - Number(exact[index])) < 10_000));
  }
  deepEqual([0n, 1n, 10_000n].map(centsUp), ["$0.00", "$0.01", "$0.01"]);
});

test("a statement is named by its month", () => {
  deepEqual([monthOf("2026-12")?.to, monthOf("2026-13")], ["2027-01-01T00:00:00.000Z", undefined]);
});

test("the audit trail names databases, repositories, tokens and billing", () => {
  for (const [request, sentence] of Object.entries({
    "create databases shop": "Created the database shop",
    "create sources shop": "Connected a repository to shop",
    "create builds": "Started a build",
    "delete serviceaccounts deploy-token-ci": "Revoked the deploy token ci",
    "update billing/limit 15": "Set the spend limit to $15",
    "update billing/webhook": "Set the billing webhook",
  })) {
    const [verb = "", resource = "", name = ""] = request.split(" ");
    equal(auditSentence({ verb, resource, name }), sentence);
  }
});

test("low funds notify once a day", () => {
  const ids = (state: string) =>
    fundsNotifications({ state, availableMicros: 9n, heldMicros: 0n, creditMicros: 0n, requiredMicros: 2n }, new Date(0)).map(
      ({ id }) => id,
    );
  deepEqual(["Funded", "FundsLow"].map(ids), [[], ["1970-01-01 FundsLow"]]);
});

test("a new token or application is one row of the audit trail, and a later change is another", () => {
  const rows = withSteps(
    [
      "00 create serviceaccounts deploy-token-ci",
      "00 create roles deploy-token-ci-0a1b2c3d",
      "01 create serviceaccounts/token deploy-token-ci",
      "01 patch serviceaccounts deploy-token-ci",
      "02 create applications shop",
      "02 patch applications shop",
      "30 patch applications shop",
      "40 update billing/wallet none, because ann has left",
    ]
      .map((line) => line.split(" "))
      .map(([second, verb = "", resource = "", ...name]) => ({
        time: `2027-01-10T00:00:${second}Z`,
        user: "ann",
        verb,
        resource,
        name: name.join(" "),
      }))
      .reverse(),
  );
  deepEqual(rows.map(auditSentence), [
    "Unlinked the wallet, because ann has left",
    "Changed the application shop",
    "Created the application shop",
    "Created the deploy token ci",
  ]);
});

test("an upload has no folder without a name, and says which files it has stored", async () => {
  deepEqual(["/img", "a//b/", "/", ""].map(folderPrefix), ["img/", "a/b/", "", ""]);
  const files = [{ name: "a" }, { name: "b" }, { name: "c" }];
  const failure = await uploadEach(files, ({ name }) => (name === "b" ? Promise.reject(new Error("full")) : Promise.resolve())).catch(
    (thrown: Problem) => thrown,
  );
  deepEqual([failure?.message, failure?.evidence], ["full", ["Stored: a", "Not stored: b, c"]]);
});

test("adding never replaces", () => {
  equal(unusedName("job", "prune", [{ name: "report" }]), "prune");
  throws(() => unusedName("job", "report", [{ name: "report" }]), /The job report already exists/);
});
