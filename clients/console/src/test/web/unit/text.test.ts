// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal, throws } from "node:assert/strict";
import { test } from "node:test";
import {
  bytes,
  domainName,
  isWebUrl,
  quantity,
  relativeTime,
  requireDomain,
  short,
  shortDigests,
  shortImage,
  words,
} from "../../../main/web/core/format";
import { asProblem, problemFrom } from "../../../main/web/core/problem";
import { link, parseRoute, pathOf } from "../../../main/web/core/route";

test("quantities are read as Kubernetes writes them", () => {
  deepEqual(["500m", "2", "1.5Gi", "1k", "1Ki", "3M", "250000000n", "1e3", "many", undefined].map(quantity), [
    0.5,
    2,
    1.5 * 2 ** 30,
    1000,
    1024,
    3e6,
    0.25,
    1000,
    0,
    0,
  ]);
});

test("sizes, times and names are readable", () => {
  deepEqual([0, 1023, 1536, 2 ** 30].map(bytes), ["0 B", "1023 B", "1.5 KiB", "1 GiB"]);
  deepEqual(
    [2, -59, -7199, -7200, -172_800, 600].map((seconds) => relativeTime(seconds * 1000, 0)),
    ["just now", "59 s ago", "119 min ago", "2 h ago", "2 d ago", "in 10 min"],
  );
  equal(words("SpendLimitReached"), "Spend limit reached");
  deepEqual([`0x${"ab".repeat(20)}`, "alice"].map(short), ["0xababab…abab", "alice"]);
});

test("images lose only their registry and digest", () => {
  const pinned = `10.64.0.1:5000/shop/web@sha256:${"0123456789abcdef".repeat(4)}`;
  deepEqual([pinned, "ghcr.io/a/b:1", "team/shop:2", "nginx:1.27"].map(shortImage), ["shop/web", "a/b:1", "team/shop:2", "nginx:1.27"]);
  equal(shortDigests(`image ${pinned} failed`), "image 10.64.0.1:5000/shop/web@sha256:0123456789ab failed");
});

test("only web addresses become links", () => {
  equal(isWebUrl("https://shop.example"), true);
  for (const url of ["javascript:alert(1)", " https://a", "data:text/html,x", "//a", "tcp://a:1"]) equal(isWebUrl(url), false, url);
});

test("a domain is taken as registrars spell it, and never cut out of a longer URL", () => {
  deepEqual(["HTTPS://Shop.Example/", "straße.example.", "user@shop.example", "shop.example/a"].map(domainName), [
    "shop.example",
    "xn--strae-oqa.example",
    "user@shop.example",
    "shop.example/a",
  ]);
});

test("what is not a domain is refused in plain words", () => {
  equal(requireDomain("HTTPS://Shop.Example/"), "shop.example");
  for (const typed of ["shop.example/a", "a_b.example", "a b", "-a.example"]) throws(() => requireDomain(typed), /is not a domain name/);
});

test("a name cannot change the path that it is part of", () => {
  for (const name of ["..", ".", "a/../b", "a?b", "a#b", "%2e%2e", "a\\.."]) {
    equal(new URL(pathOf("api", name, "x"), "https://console.test").pathname.split("/").length, 4, name);
  }
  deepEqual(parseRoute(link("projects", "a/b?c")).path, ["projects", "a/b?c"]);
  const route = parseRoute("#/cli/%zz?request=a?b");
  deepEqual([route.path, route.query.get("request")], [["cli", "%zz"], "a?b"]);
});

test("every kind of failure becomes a sentence", () => {
  const own = problemFrom({ code: "SM-PAY-003", message: "No.", evidence: ["why"], next: ["retry"] }, 400);
  deepEqual([own.code, own.message, own.evidence, own.next, own.transient], ["SM-PAY-003", "No.", ["why"], ["retry"], false]);
  equal(problemFrom({ kind: "Status", code: 403, message: "forbidden" }, 403).code, "");
  equal(problemFrom(undefined, 500).message, "The server responded with status 500.");
  equal(asProblem({ code: 4001, message: "declined" }).message, "declined");
});
