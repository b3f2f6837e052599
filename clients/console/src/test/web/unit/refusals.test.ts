// SPDX-License-Identifier: Apache-2.0

import { deepEqual } from "node:assert/strict";
import { test } from "node:test";
import { deployRequest } from "../../../main/web/core/deploy";
import { problemFrom } from "../../../main/web/core/problem";

test("the denial by a policy of the zone loses its preamble", () => {
  const preamble = `buckets.statemesh.net "a" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' denied request: `;
  const denial = "SM-POLICY-001: The bucket 'a' is in use by application/web. To delete it, detach it.";
  const { code, message, next } = problemFrom({ code: 422, message: preamble + denial }, 422);
  deepEqual([code, message, next], ["SM-POLICY-001", "The bucket 'a' is in use by application/web.", ["to delete it, detach it"]]);
});

test("a deploy consents only to the losses that are selected", () => {
  const request = deployRequest("compose", { compose: "name: a", replaceVolumes: "on" });
  deepEqual([request?.removeGuards, request?.replaceVolumes], [undefined, true]);
});
