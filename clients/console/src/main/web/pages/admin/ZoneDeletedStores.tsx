// SPDX-License-Identifier: Apache-2.0

import { Empty, Loaded } from "../../ui/feedback";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Time } from "../../ui/values";
import { Erasure, nounOf, PurgeButton, useDeletedStores } from "../storage/DeletedStores";
import { AdminTabs } from "./AdminTabs";

export function ZoneDeletedStores() {
  const stores = useDeletedStores();
  return (
    <Page title="Deleted stores" about="They hold the zone's disk space until they are erased.">
      <AdminTabs />
      <Loaded from={stores}>
        {({ items }) => (
          <Table
            label="deleted stores"
            rows={items}
            id={(row) => `${row.project}/${row.id}`}
            text={(row) => `${row.project} ${row.name}`}
            columns={[
              { title: "Name", cell: (row) => <strong>{row.name}</strong> },
              { title: "Kind", kind: "words", cell: nounOf },
              { title: "Project", cell: (row) => `${row.project}${row.projectDeleted ? " (deleted)" : ""}` },
              { title: "Deleted", kind: "wide", cell: (row) => <Time value={row.deletedAt} /> },
              { title: "Erased", cell: (row) => <Erasure store={row} /> },
              { title: "Actions", kind: "actions", cell: (row) => !row.erasing && <PurgeButton store={row} /> },
            ]}
            empty={
              <Empty icon="volumes" title="No deleted stores">
                Deleted buckets, file systems, databases and volumes are listed here for 7 days.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Page>
  );
}
