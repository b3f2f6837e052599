// SPDX-License-Identifier: Apache-2.0
import { useState } from "preact/hooks";
import { Terminal } from "../../terminal/Terminal";
import { Empty } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import type { TabProps } from "./tab";

const SHELL = ["sh", "-c", "export TERM=xterm-256color; command -v bash >/dev/null && exec bash || exec sh"];

export function Shell({ scope, application }: TabProps) {
  const targets = (application.status?.replicaStatuses ?? [])
    .filter(({ state }) => state === "Ready" || state === "NotReady")
    .flatMap((replica) => application.spec.containers.map(({ name }) => `${replica.name}/${name}`));
  const [chosen, setChosen] = useState("");
  const target = targets.includes(chosen) ? chosen : targets[0];
  // The open shell stays in its replica when others are added.
  if (target && target !== chosen) setChosen(target);
  const [pod, container] = target?.split("/") ?? [];
  if (!pod || !container) {
    return (
      <Empty icon="vms" title="No replica is running">
        A terminal opens a shell in a running replica. The Overview tab shows why there is none.
      </Empty>
    );
  }
  return (
    <Terminal command={{ project: scope.name, pod, container, words: SHELL }}>
      <Select
        aria-label="Replica"
        options={targets.map((each) => [each, each])}
        value={target}
        onChange={(event) => setChosen(event.currentTarget.value)}
      />
    </Terminal>
  );
}
