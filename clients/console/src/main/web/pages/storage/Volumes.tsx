// SPDX-License-Identifier: Apache-2.0

import { DATABASE_LABEL } from "../../api/databases";
import { kubePath } from "../../api/kube";
import { type Claim, OBJECT_SERVER, type VirtualMachine, type Volume } from "../../api/resources";
import { isVolume, machineOf } from "../../api/volumes";
import { bytes, quantity } from "../../core/format";
import type { Scope } from "../../shell/scope";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded } from "../../ui/feedback";
import { SizeField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Meter, Status, Time } from "../../ui/values";
import { SnapshotButton } from "./SnapshotButton";
import { BackupButtons, BackupTable, backupFacts, DeletedVolumes, RestoreButton, RestoreFromFolder } from "./VolumeBackups";

function VolumeCard({ scope, claim, volume, machine }: { scope: Scope; claim: Claim; volume?: Volume; machine?: VirtualMachine }) {
  const { name } = claim.metadata;
  const { sizeBytes, filesBytes, copies = [], wantedCopies, snapshots = [], ...status } = volume?.status ?? {};
  const size = sizeBytes || quantity(claim.spec.resources.requests.storage);
  const growth = machine ? `The size of the disk that ${machine.metadata.name} sees` : `More than ${bytes(size)}`;
  const actions = (
    <>
      {volume && <SnapshotButton project={scope.name} kind="volume" name={name} />}
      {volume && <BackupButtons volume={volume} />}
      <OperationButton
        project={scope.name}
        operation="resize-volume"
        input={(form) => ({ volume: name, size: form.size })}
        label="Grow"
        title={`Grow ${name}`}
        submit="Grow volume"
        confirmation="The volume is being resized."
      >
        <SizeField label="New size" name="size" required hint={`${growth}, such as 20Gi. A volume never shrinks.`} />
      </OperationButton>
      <DeletionButton project={scope.name} kind="volume" name={name} options={{ purge: "Erase its data now" }} />
    </>
  );
  const database = claim.metadata.labels?.[DATABASE_LABEL];
  const snapshotActions = (snapshot: string) => (
    <>
      <RestoreButton scope={scope} what={`the snapshot ${snapshot}`} operation="restore-snapshot" source={{ volume: name, snapshot }} />
      <OperationButton
        project={scope.name}
        operation="delete-snapshot"
        input={() => ({ volume: name, snapshot })}
        label="Delete"
        title={`Delete the snapshot ${snapshot}?`}
        submit="Delete snapshot"
        tone="danger"
        typed={snapshot}
        confirmation={`The snapshot ${snapshot} is being deleted.`}
      />
    </>
  );
  return (
    <Card
      title={name}
      about={
        name === OBJECT_SERVER
          ? "This volume holds the objects of all buckets of this project."
          : database && `This volume holds the database ${database}.`
      }
      actions={scope.canEdit && actions}
    >
      <Facts
        items={[
          ["Status", <Status value={claim.metadata.deletionTimestamp ? "Deleting" : (status.phase ?? claim.status?.phase)} />],
          ["Details", status.message],
          [
            "Size",
            filesBytes
              ? [`${bytes(filesBytes)} of ${bytes(size)}`, <Meter label="Used space" used={filesBytes} total={size} />]
              : bytes(size),
          ],
          ["Replicas in sync", wantedCopies && `${copies.filter(({ whole }) => whole).length} of ${wantedCopies}`],
          ["Disk of", machine?.metadata.name],
          ["Attached to node", status.usedOn],
          ...backupFacts(volume),
        ]}
      />
      <Table
        label={`snapshots of ${name}`}
        rows={snapshots}
        id={(row) => row.name}
        columns={[
          { title: "Snapshot", cell: (row) => row.name },
          { title: "Taken", cell: (row) => <Time value={row.takenAt} /> },
          { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && snapshotActions(row.name) },
        ]}
      />
      {volume && <BackupTable scope={scope} volume={volume} />}
    </Card>
  );
}

export function Volumes({ scope }: { scope: Scope }) {
  const claims = useWatch<Claim>(kubePath(scope.name, "persistentvolumeclaims"));
  const volumes = new Map(useWatch<Volume>(kubePath(scope.name, "volumes")).data?.map((volume) => [volume.metadata.name, volume]));
  const machines = useWatch<VirtualMachine>(kubePath(scope.name, "virtualmachines"));
  return (
    <Page
      title="Volumes"
      about="Replicated, encrypted disks. Each is attached to one replica or virtual machine."
      actions={scope.canEdit && <RestoreFromFolder scope={scope} />}
    >
      <Loaded from={claims}>
        {(items) =>
          items.some(isVolume) ? (
            items
              .filter(isVolume)
              .map((claim) => (
                <VolumeCard
                  key={claim.metadata.uid}
                  {...{ scope, claim }}
                  volume={volumes.get(claim.spec.volumeName ?? "")}
                  machine={machineOf(claim, machines.data ?? [])}
                />
              ))
          ) : (
            <Empty icon="volumes" title="No volumes yet">
              Add a volume under an application's Runtime, and the data in its folder survives restarts and node failures.
            </Empty>
          )
        }
      </Loaded>
      <DeletedVolumes scope={scope} volumes={[...volumes.values()]} />
    </Page>
  );
}
