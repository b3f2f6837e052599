// SPDX-License-Identifier: Apache-2.0

import { kubePath } from "../../api/kube";
import type { VirtualMachine, Volume } from "../../api/resources";
import type { Scope } from "../../shell/scope";
import { Field } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Time } from "../../ui/values";
import { SnapshotButton } from "../storage/SnapshotButton";

export function MachineSnapshots({ scope, machine }: { scope: Scope; machine: VirtualMachine }) {
  const { name } = machine.metadata;
  const [root] = machine.spec.disks;
  const volumes = useWatch<Volume>(kubePath(scope.name, "volumes"));
  // A restore leaves the earlier snapshots on the volume that it replaces.
  const isRoot = (claim = "") => claim === root?.volume || claim.replace(/-r\d+$/, "") === `${name}-${root?.name}`;
  const snapshots = volumes.data?.flatMap(({ status }) => (isRoot(status?.claim) && !status?.deletedAt && status?.snapshots) || []) ?? [];
  const take = <SnapshotButton project={scope.name} kind="machine" name={name} />;
  const restore = (snapshot: string) => (
    <OperationButton
      project={scope.name}
      operation="restore-machine"
      input={(form) => ({ machine: name, snapshot, name: form.name })}
      label="Restore"
      title={`Restore the snapshot ${snapshot}`}
      submit="Restore snapshot"
      confirmation="The machine is starting from the snapshot."
    >
      <Field label="Name of a new machine" name="name" maxLength={36} hint={`Leave it empty to restart ${name} from the snapshot.`} />
    </OperationButton>
  );
  return (
    <Card title="Snapshots" actions={scope.canEdit && take}>
      <Table
        label={`snapshots of ${name}`}
        rows={snapshots}
        id={(row) => `${row.name} ${row.takenAt}`}
        columns={[
          { title: "Snapshot", cell: (row) => row.name },
          { title: "Taken", cell: (row) => <Time value={row.takenAt} /> },
          { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && restore(row.name) },
        ]}
        empty={<p class="muted">The machine has no snapshots.</p>}
      />
    </Card>
  );
}
