// SPDX-License-Identifier: Apache-2.0
import { NameField } from "../../ui/fields";
import { OperationButton } from "../../ui/operations";

const OPERATIONS = { volume: "take-snapshot", machine: "snapshot-machine" };

export const SnapshotButton = ({ project, kind, name }: { project: string; kind: keyof typeof OPERATIONS; name: string }) => (
  <OperationButton
    project={project}
    operation={OPERATIONS[kind]}
    input={(form) => ({ [kind]: name, name: form.name })}
    label="Snapshot"
    title={`Take a snapshot of ${name}`}
    submit="Take snapshot"
    confirmation="The snapshot has been taken."
  >
    <NameField maxLength={40} />
  </OperationButton>
);
