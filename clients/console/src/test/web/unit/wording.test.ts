// SPDX-License-Identifier: Apache-2.0

import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { consoleSteps, warningsIn } from "../../../main/web/core/advice";
import { auditSentence } from "../../../main/web/core/audit";
import { acrossNodes } from "../../../main/web/core/bill";
import { stateOf } from "../../../main/web/core/funds";
import { planLines } from "../../../main/web/core/labels";
import { cents } from "../../../main/web/core/money";
import { problemFrom } from "../../../main/web/core/problem";
import { sourceOf } from "../../../main/web/core/sources";

test("one wrong input is reported once, by its label", () => {
  const evidence = ["requests", "limits"].map((kind) => `spec.containers[0].resources.${kind}.memory is '512MB': use ${kind}`);
  const problem = problemFrom({ message: "'a' cannot be accepted: 2 mistakes.", evidence, next: ["statemesh apps deploy --help"] }, 400);
  deepEqual([problem.message, problem.evidence, problem.next], ["'a' cannot be accepted.", ["Memory is '512MB': use requests"], []]);
});

test("advice names the console's pages, or says that it needs the CLI", () => {
  deepEqual(consoleSteps(["statemesh apps explain shop", "deploy again", "statemesh apps delete shop", "--start-command COMMAND"]), [
    "see the replicas and events of shop under Overview",
    "deploy again",
    "with the CLI: --start-command COMMAND",
  ]);
  deepEqual(
    warningsIn(["  ! application/a stays → --remove-orphans", "      ! output of a build", "  ! A is missing → --build-arg A=VALUE"]),
    ["application/a stays → delete it on its page if you no longer need it", "A is missing → set A under Build variables"],
  );
});

test("a review uses the labels of the form", () => {
  const changes = ["+ env[A].name = A", "+ env[A].value = a = b", "+ env[K].secret.key = K", "+ env[K].secret.name = s"];
  const lines = changes.map((line) => line.replace(" ", " containers[api]."));
  deepEqual(planLines([...lines, "~ replicas = 1 → 2", "- volumes[data].size = 1Gi", "… and 3 more"], "api"), [
    "Variable A: a = b",
    "Secret K: (secret)",
    "Replicas: 1 → 2",
    "Volume data, size: removed",
    "… and 3 more",
  ]);
});

test("the audit trail has sentences", () => {
  const sentences = {
    "create rolebindings statemesh-developer-bob-2": "Gave bob-2 the role developer",
    "patch applications shop": "Changed the application shop",
    "exec pods shop-1": "Ran a command in the replica shop-1",
    "delete widgets a": "Deleted the widgets a",
  };
  for (const [request, sentence] of Object.entries(sentences)) {
    const [verb = "", resource = "", name = ""] = request.split(" ");
    equal(auditSentence({ verb, resource, name }), sentence);
  }
});

test("the builds of an application share their rows of the bill", () => {
  const line = (workload: string) => ({ workload, meter: "cpu", priceNanos: 1n, adjustment: false, quantity: 1, chargeMicros: 3n });
  const rows = acrossNodes(["job/build-my-shop-x7k2p", "job/build-my-shop-b4n9q", "my-shop"].map(line));
  deepEqual(
    rows.map((row) => `${row.workload} ${row.chargeMicros}`),
    ["Builds of my-shop 6", "my-shop 3"],
  );
});

test("a balance is cut to cents, and one that suffices is not out of funds", () => {
  deepEqual([19_999_818n, 182n, 0n, -1_239_000n].map(cents), ["$19.99", "<$0.01", "$0.00", "-$1.23"]);
  const state = (availableMicros: bigint, requiredMicros: bigint) =>
    stateOf({ state: "OutOfFunds", availableMicros, requiredMicros, heldMicros: 0n, creditMicros: 0n });
  deepEqual([state(0n, 1n), state(20_000_000n, 1n), state(4n, 5n)], ["NoFunds", "FundsArrived", "OutOfFunds"]);
});

test("a source belongs to its image, and a malformed one is ignored", () => {
  const of = (text: string, image: string) => sourceOf({ "statemesh.net/sources": text }, image);
  const recorded = '[null, {"image": "a", "git": "g", "commit": "c", "exposedPorts": [3000, "x"]}]';
  deepEqual(of(recorded, "a"), { git: "g", commit: "c", buildVariables: [], exposedPorts: [3000] });
  deepEqual([of(recorded, "b"), of("[{", "a"), of("7", "a")], [undefined, undefined, undefined]);
});
