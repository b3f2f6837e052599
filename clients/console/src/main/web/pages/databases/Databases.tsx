// SPDX-License-Identifier: Apache-2.0

import { DATABASE_LABEL, type Database, engineOf, sizeOf } from "../../api/databases";
import { kubePath } from "../../api/kube";
import type { Resource } from "../../api/resources";
import { bytes, quantity, words } from "../../core/format";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded } from "../../ui/feedback";
import { usePoll, useWatch } from "../../ui/hooks";
import { Card, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Phase, Time } from "../../ui/values";
import { FundsNotice } from "../money/FundsNotice";
import { DeletedStores } from "../storage/DeletedStores";
import { NewDatabase, RestoreDatabase } from "./DatabaseFields";

const ARCHIVE_LABEL = "statemesh.net/database-archive";
const POLL_MILLIS = 15_000;

export function storageOf({ spec, status }: Database) {
  const total = bytes(status?.volumeBytes ?? quantity(sizeOf(spec).size));
  return status?.usedBytes ? `${bytes(status.usedBytes)} of ${total}` : total;
}

function KeptBackups({ scope, databases }: { scope: Scope; databases: Database[] }) {
  const secrets = usePoll<{ items: Resource[] }>(
    `${kubePath(scope.name, "secrets")}?labelSelector=${encodeURIComponent(ARCHIVE_LABEL)}`,
    POLL_MILLIS,
  );
  const isLive = ({ metadata }: Resource) =>
    databases.some(
      (each) =>
        each.metadata.name === metadata.labels?.[DATABASE_LABEL] && (each.status?.backups?.archive ?? metadata.name) === metadata.name,
    );
  const kept =
    secrets.data?.items.filter((secret) => secret.metadata.labels?.[ARCHIVE_LABEL] === secret.metadata.name && !isLive(secret)) ?? [];
  if (kept.length === 0) return null;
  const actions = (secret: Resource) => (
    <>
      <RestoreDatabase scope={scope} source={secret.metadata.name} />
      <DeletionButton project={scope.name} kind="archive" name={secret.metadata.name} />
    </>
  );
  return (
    <Card title="Backups of deleted databases" about="They are charged until you delete them.">
      <Table
        label="archives"
        rows={kept}
        id={(row) => row.metadata.uid}
        columns={[
          { title: "Database", cell: (row) => row.metadata.labels?.[DATABASE_LABEL] },
          { title: "Archive", kind: "wide", cell: (row) => <code>{row.metadata.name}</code> },
          { title: "Created", cell: (row) => <Time value={row.metadata.creationTimestamp} /> },
          { title: "Actions", kind: "actions", cell: actions },
        ]}
      />
    </Card>
  );
}

export function Databases({ scope }: { scope: Scope }) {
  const databases = useWatch<Database>(kubePath(scope.name, "databases"));
  return (
    <Page title="Databases" about="PostgreSQL and Redis on replicated volumes." actions={scope.canEdit && <NewDatabase scope={scope} />}>
      <FundsNotice scope={scope} />
      <Loaded from={databases}>
        {(items) => (
          <>
            <Table
              label="databases"
              rows={items}
              id={(row) => row.metadata.uid}
              text={(row) => row.metadata.name}
              columns={[
                {
                  title: "Name",
                  cell: ({ metadata }) => <a href={link("projects", scope.name, "databases", metadata.name)}>{metadata.name}</a>,
                },
                {
                  title: "Status",
                  cell: (row) => (
                    <>
                      <Phase of={row} />
                      {row.status?.phase === "Ready" && row.status.reason && <p class="muted">{words(row.status.reason)}</p>}
                    </>
                  ),
                },
                { title: "Engine", kind: "words", cell: (row) => engineOf(row) },
                { title: "Access", kind: "wide words", cell: (row) => (row.spec.publicAccess ? "Public" : "Private") },
                { title: "Storage", kind: "wide number", cell: storageOf },
              ]}
              empty={
                <Empty icon="databases" title="No databases yet">
                  Create one, and attach it to an application to set DATABASE_URL.
                </Empty>
              }
            />
            {scope.canEdit && <KeptBackups key={items.length} scope={scope} databases={items} />}
          </>
        )}
      </Loaded>
      <DeletedStores scope={scope} kind="database" />
    </Page>
  );
}
