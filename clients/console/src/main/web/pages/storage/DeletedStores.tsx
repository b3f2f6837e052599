// SPDX-License-Identifier: Apache-2.0
import type { Scope } from "../../shell/scope";
import { usePoll } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Time } from "../../ui/values";

const POLL_MILLIS = 5000;
const NOUNS = { bucket: "bucket", filesystem: "file system", database: "database", volume: "volume" };

export interface DeletedStore {
  project: string;
  kind: keyof typeof NOUNS;
  name: string;
  id: string;
  deletedAt: string;
  eraseAt: string;
  erasing: boolean;
  message: string;
  projectDeleted: boolean;
}

/** Without a project, these are the deleted stores of the whole zone. */
export const useDeletedStores = (project = "") =>
  usePoll<{ items: DeletedStore[] }>(`/deleted-stores?project=${encodeURIComponent(project)}`, POLL_MILLIS);

export const nounOf = ({ kind }: DeletedStore) => NOUNS[kind];

export const Erasure = ({ store }: { store: DeletedStore }) => (
  <>
    {store.erasing ? "Now" : <Time value={store.eraseAt} />}
    {store.message && <p class="muted">{store.message}</p>}
  </>
);

export const PurgeButton = ({ store }: { store: DeletedStore }) => (
  <OperationButton
    label="Erase now"
    title={`Erase the deleted ${nounOf(store)} ${store.name}?`}
    project={store.project}
    operation="purge-deleted"
    input={() => ({ id: store.id, projectDeleted: store.projectDeleted })}
    submit="Erase for good"
    tone="danger"
    typed={store.name}
    confirmation={`The ${nounOf(store)} ${store.name} is being erased.`}
  />
);

const RestoreButton = ({ store }: { store: DeletedStore }) => (
  <OperationButton
    label="Bring back"
    title={`Bring back the ${nounOf(store)} ${store.name}?`}
    project={store.project}
    operation="restore-deleted"
    input={() => ({ id: store.id })}
    submit="Bring back"
    confirmation={`The ${nounOf(store)} ${store.name} is back.`}
  />
);

export function DeletedStores({ scope, kind }: { scope: Scope; kind: Exclude<DeletedStore["kind"], "volume"> }) {
  const stores = useDeletedStores(scope.name).data?.items.filter((store) => store.kind === kind) ?? [];
  if (stores.length === 0) return null;
  const actions = (store: DeletedStore) => (
    <>
      <RestoreButton store={store} />
      <PurgeButton store={store} />
    </>
  );
  return (
    <Card title={`Deleted ${NOUNS[kind]}s`} about={`A ${NOUNS[kind]} can be brought back until it is erased, while its name is free.`}>
      <Table
        label={`deleted ${NOUNS[kind]}s`}
        rows={stores}
        id={(row) => row.id}
        columns={[
          { title: "Name", cell: (row) => row.name },
          { title: "Deleted", cell: (row) => <Time value={row.deletedAt} /> },
          { title: "Erased", cell: (row) => <Erasure store={row} /> },
          { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && !row.erasing && actions(row) },
        ]}
      />
    </Card>
  );
}
