// SPDX-License-Identifier: Apache-2.0

import { useEffect, useState } from "preact/hooks";
import { create, kubePath, readSecret } from "../../api/kube";
import { ownKeys } from "../../api/objects";
import type { Bucket } from "../../api/resources";
import type { Fields } from "../../core/deploy";
import { bytes, quantity } from "../../core/format";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { DialogButton, FormButton } from "../../ui/actions";
import { DeletionButton } from "../../ui/deletion";
import { Empty, Loaded, ProblemView } from "../../ui/feedback";
import { Checkbox, NameField, SizeField } from "../../ui/fields";
import { useAction, useWatch } from "../../ui/hooks";
import { Facts, Page } from "../../ui/layout";
import { Table } from "../../ui/Table";
import { Copyable, Phase } from "../../ui/values";
import { DeletedStores } from "./DeletedStores";

/** The entries of a Secret. Secret values can be copied, but are not displayed. */
function Credentials({ project, secret }: { project: string; secret: string }) {
  const [entries, setEntries] = useState<[string, string][]>([]);
  const { problem, run } = useAction();
  useEffect(() => void run(() => readSecret(project, secret).then(setEntries)), [secret]);
  const value = (key: string, text: string) => (
    <Copyable text={text} label={key}>
      {key.includes("SECRET") ? "••••••••••••" : text}
    </Copyable>
  );
  return problem ? <ProblemView problem={problem} /> : <Facts items={entries.map(([key, text]) => [key, value(key, text)])} />;
}

function Actions({ bucket }: { bucket: Bucket }) {
  const { name, namespace } = bucket.metadata;
  const keys = bucket.status?.phase === "Ready" ? ownKeys(bucket) : [];
  return (
    <>
      {keys.length > 0 && (
        <DialogButton label="Credentials" title={`Credentials of ${name}`}>
          {(close) => (
            <div class="stack credentials">
              {keys.map((key) => [
                <h3 key={key.name}>{`Key ${key.name} (${key.permission})`}</h3>,
                <Credentials key={key.secret} project={namespace} secret={key.secret} />,
              ])}
              <button type="button" onClick={close}>
                Close
              </button>
            </div>
          )}
        </DialogButton>
      )}
      <DeletionButton project={namespace} kind="bucket" name={name} options={{ objects: "Also delete all of its objects" }} />
    </>
  );
}

export function Buckets({ scope }: { scope: Scope }) {
  const buckets = useWatch<Bucket>(kubePath(scope.name, "buckets"));
  const add = ({ name = "", quota, versioning, publicRead }: Fields) =>
    create(scope.name, "Bucket", name, { quota: quota || undefined, versioning: Boolean(versioning), publicRead: Boolean(publicRead) });
  const button = (
    <FormButton label="New bucket" title="Create a bucket" tone="primary" submit="Create bucket" work={add}>
      <NameField minLength={3} maxLength={40} />
      <SizeField label="Quota" name="quota" hint="Optional, such as 10Gi." />
      <Checkbox name="versioning" label="Keep earlier versions of objects" />
      <Checkbox name="publicRead" label="Let anyone read its objects" />
      <p class="muted">The project's first bucket starts an S3 server with a volume. Both are charged like any application.</p>
    </FormButton>
  );
  // An external S3 cluster reports no usage.
  const size = ({ spec, status }: Bucket) =>
    `${status?.sizeBytes === undefined ? "–" : bytes(status.sizeBytes)}${spec?.quota ? ` of ${bytes(quantity(spec.quota))}` : ""}`;
  return (
    <Page title="Buckets" about="Object storage with the S3 API." actions={scope.canEdit && button}>
      <Loaded from={buckets}>
        {(items) => (
          <Table
            label="buckets"
            rows={items}
            id={(row) => row.metadata.uid}
            text={(row) => row.metadata.name}
            columns={[
              {
                title: "Name",
                cell: ({ metadata, status }) => [
                  <a key="name" href={link("projects", scope.name, "buckets", metadata.name)}>
                    {metadata.name}
                  </a>,
                  <p key="url" class="muted wide">
                    {status?.url}
                  </p>,
                ],
              },
              { title: "Status", cell: (row) => <Phase of={row} /> },
              {
                title: "Access",
                kind: "wide words",
                cell: (row) => (row.spec?.publicRead ? "Public" : row.status?.allowsAnonymous ? "Public by a policy or an ACL" : "Private"),
              },
              { title: "Objects", kind: "wide number", cell: (row) => row.status?.objects?.toLocaleString("en-US") },
              { title: "Size", kind: "wide number", cell: size },
              { title: "Actions", kind: "actions", cell: (row) => scope.canEdit && <Actions bucket={row} /> },
            ]}
            empty={
              <Empty icon="buckets" title="No buckets yet">
                A bucket stores uploads, backups and static files, and works with any S3 client.
              </Empty>
            }
          />
        )}
      </Loaded>
      <DeletedStores scope={scope} kind="bucket" />
    </Page>
  );
}
