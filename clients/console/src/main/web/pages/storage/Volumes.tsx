// SPDX-License-Identifier: Apache-2.0
import { request } from "../../api/http";
import { change, kubePath, remove } from "../../api/kube";
import type { Application, Claim, Pod, Volume } from "../../api/resources";
import { bytes, quantity } from "../../core/format";
import { Problem } from "../../core/problem";
import type { Scope } from "../../shell/scope";
import { DeleteButton, FormButton } from "../../ui/actions";
import { Empty, Loaded } from "../../ui/feedback";
import { NameField, SizeField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card, Facts, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Meter, Status, Time } from "../../ui/values";

/** A stopped application counts as a user too, because it would start again with an empty volume. */
async function deleteUnused(claim: Claim) {
  const { namespace, name } = claim.metadata;
  const applications = await request<{ items: Application[] }>("GET", kubePath(namespace, "applications"));
  const pods = await request<{ items: Pod[] }>("GET", kubePath(namespace, "pods"));
  const user =
    applications.items.find(({ metadata, spec }) =>
      spec.volumes?.some((each) => name === (each.size ? `${metadata.name}-${each.name}` : each.name)),
    ) ?? pods.items.find(({ spec }) => spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === name));
  if (user)
    throw new Problem(`Nothing was deleted, because ${user.metadata.name} uses this volume.`, { next: ["delete that workload first"] });
  await remove("persistentvolumeclaims", claim);
}

function VolumeCard({ scope, claim, volume }: { scope: Scope; claim: Claim; volume?: Volume }) {
  const { name } = claim.metadata;
  const { sizeBytes, filesBytes, copies = [], wantedCopies, snapshots = [], backup, ...status } = volume?.status ?? {};
  const size = sizeBytes || quantity(claim.spec.resources.requests.storage);
  const names = volume?.spec?.snapshots ?? [];
  const setSnapshots = async (wanted: string[]) => volume && change("volumes", volume, { snapshots: wanted });
  const grow = (storage?: string) =>
    request("PATCH", kubePath(scope.name, "persistentvolumeclaims", name), { spec: { resources: { requests: { storage } } } });
  const actions = (
    <>
      {volume && (
        <FormButton
          label="Snapshot"
          title={`Take a snapshot of ${name}`}
          submit="Take snapshot"
          work={(form) => setSnapshots([...names, form.name ?? ""])}
        >
          <NameField maxLength={40} />
        </FormButton>
      )}
      <FormButton label="Grow" title={`Grow ${name}`} submit="Grow volume" work={(form) => grow(form.size)}>
        <SizeField label="New size" name="size" required hint={`More than ${bytes(size)}, such as 20Gi. A volume never shrinks.`} />
      </FormButton>
      <DeleteButton kind="volume" name={name} work={() => deleteUnused(claim)}>
        <p>Unless the volume is set to be purged, statemesh volumes restore can bring it back for 7 days.</p>
      </DeleteButton>
    </>
  );
  const deleteSnapshot = (snapshot: string) => (
    <DeleteButton kind="snapshot" name={snapshot} work={() => setSnapshots(names.filter((each) => each !== snapshot))}>
      <p>The snapshot cannot be restored afterwards.</p>
    </DeleteButton>
  );
  return (
    <Card title={name} actions={scope.canEdit && actions}>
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
          ["Attached to", status.usedOn],
          ["Last verified backup", backup?.failure || (backup?.provenAt && <Time value={backup.provenAt} />)],
        ]}
      />
      <Table
        label={`snapshots of ${name}`}
        rows={snapshots}
        id={(row) => row.name}
        columns={[
          { title: "Snapshot", cell: (row) => row.name },
          { title: "Taken", cell: (row) => <Time value={row.takenAt} /> },
          { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && deleteSnapshot(row.name) },
        ]}
      />
    </Card>
  );
}

export function Volumes({ scope }: { scope: Scope }) {
  const claims = useWatch<Claim>(kubePath(scope.name, "persistentvolumeclaims"));
  const volumes = new Map(useWatch<Volume>(kubePath(scope.name, "volumes")).data?.map((volume) => [volume.metadata.name, volume]));
  return (
    <Page title="Volumes" about="Replicated, encrypted disks. Each is attached to one replica or virtual machine.">
      <Loaded from={claims}>
        {(items) =>
          items.length > 0 ? (
            items.map((claim) => (
              <VolumeCard key={claim.metadata.uid} {...{ scope, claim }} volume={volumes.get(claim.spec.volumeName ?? "")} />
            ))
          ) : (
            <Empty icon="volumes" title="No volumes yet">
              Set a volume path when you deploy an application, and the data in that folder survives restarts and node failures.
            </Empty>
          )
        }
      </Loaded>
    </Page>
  );
}
