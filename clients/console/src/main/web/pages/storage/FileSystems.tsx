// SPDX-License-Identifier: Apache-2.0
import { create, kubePath } from "../../api/kube";
import type { FileSystem } from "../../api/resources";
import { bytes, quantity } from "../../core/format";
import type { Scope } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded } from "../../ui/feedback";
import { NameField, SizeField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Phase, Time } from "../../ui/values";
import { DeletedStores } from "./DeletedStores";

export function FileSystems({ scope }: { scope: Scope }) {
  const systems = useWatch<FileSystem>(kubePath(scope.name, "filesystems"));
  const button = (
    <FormButton
      label="New file system"
      title="Create a file system"
      tone="primary"
      submit="Create file system"
      work={({ name = "", size }) => create(scope.name, "FileSystem", name, { size: size || undefined })}
    >
      <NameField maxLength={32} />
      <SizeField label="Quota" name="size" hint="Optional, such as 50Gi." />
      <p class="muted">A file system runs a metadata service with a volume, and keeps its data in a bucket. These are charged.</p>
    </FormButton>
  );
  const removal = (system: FileSystem) => (
    <DeletionButton project={scope.name} kind="file system" name={system.metadata.name} options={{ purge: "Erase its data now" }} />
  );
  return (
    <Page title="File systems" about="Folders that many replicas can mount at the same time." actions={scope.canEdit && button}>
      <Loaded from={systems}>
        {(items) => (
          <Table
            label="file systems"
            rows={items}
            id={(row) => row.metadata.uid}
            text={(row) => row.metadata.name}
            columns={[
              { title: "Name", cell: (row) => <strong>{row.metadata.name}</strong> },
              { title: "Status", cell: (row) => <Phase of={row} /> },
              { title: "Data", kind: "wide", cell: (row) => row.spec?.bucket?.url ?? "A bucket of this zone" },
              { title: "Quota", kind: "wide number", cell: (row) => (row.spec?.size ? bytes(quantity(row.spec.size)) : "None") },
              { title: "Created", kind: "wide number", cell: (row) => <Time value={row.metadata.creationTimestamp} /> },
              { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && removal(row) },
            ]}
            empty={
              <Empty icon="files" title="No file systems yet">
                Use a file system when several replicas or applications need the same files.
              </Empty>
            }
          />
        )}
      </Loaded>
      <DeletedStores scope={scope} kind="filesystem" />
    </Page>
  );
}
