// SPDX-License-Identifier: Apache-2.0
import { useEffect, useRef, useState } from "preact/hooks";
import { kubePath, withName } from "../../api/kube";
import { deleteObject, downloadObject, isManaged, listObjects, putObject, writingKey } from "../../api/objects";
import { repeat } from "../../api/repeat";
import type { Bucket } from "../../api/resources";
import { changed } from "../../api/state";
import type { Fields } from "../../core/deploy";
import { bytes, count } from "../../core/format";
import type { Listing, ObjectEntry } from "../../core/objects";
import { link } from "../../core/route";
import { folderPrefix, uploadEach } from "../../core/uploads";
import { go, route } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { ActionButton, FormButton } from "../../ui/actions";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Field } from "../../ui/fields";
import { type Remote, useStore, useWatch } from "../../ui/hooks";
import { Page } from "../../ui/layout";
import { NotFound } from "../../ui/NotFound";
import { Table } from "../../ui/Table";
import { Status, Time } from "../../ui/values";

const REFRESH_MILLIS = 30_000;

const folderLink = ({ metadata }: Bucket, prefix: string) =>
  `${link("projects", metadata.namespace, "buckets", metadata.name)}?${new URLSearchParams({ prefix })}`;

type Place = { bucket: Bucket; prefix: string };

const isWritable = (bucket: Bucket) => writingKey(bucket) !== undefined;

function Upload({ bucket, prefix }: Place) {
  const files = useRef<File[]>([]);
  const [progress, setProgress] = useState("");
  async function upload({ folder = "", replace }: Fields) {
    const target = folderPrefix(folder);
    const chosen = files.current;
    await uploadEach(chosen, (file, index) => {
      setProgress(`Uploading ${file.name} (${index + 1} of ${chosen.length}). Keep this tab open.`);
      return putObject(bucket, target + file.name, file, Boolean(replace));
    }).finally(() => setProgress(""));
    if (route.value.path[3] === bucket.metadata.name) go(folderLink(bucket, target));
    return `Uploaded ${count(chosen.length, "file")}.`;
  }
  return (
    <FormButton label="Upload" title="Upload files" tone="primary" submit="Upload files" work={upload}>
      <Field
        label="Files"
        type="file"
        multiple
        required
        hint="Up to 5 GiB each."
        onChange={(event) => {
          files.current = [...(event.currentTarget.files ?? [])];
        }}
      />
      <Field label="Folder" name="folder" defaultValue={prefix} hint="A new name creates the folder. It exists while it has objects." />
      <Checkbox name="replace" label="Replace existing objects" />
      <p class="muted" role="status">
        {progress}
      </p>
    </FormButton>
  );
}

const Actions = ({ bucket, entry: { key } }: { bucket: Bucket; entry: ObjectEntry }) => (
  <>
    <ActionButton work={() => downloadObject(bucket, key)}>Download</ActionButton>
    {isWritable(bucket) && (
      <FormButton
        label="Delete"
        title={`Delete ${key}?`}
        tone="danger"
        submit="Delete object"
        work={() => deleteObject(bucket, key).then(() => `Deleted ${key}.`)}
      >
        <p>{bucket.spec?.versioning ? "The bucket keeps its earlier versions." : "It cannot be restored."}</p>
      </FormButton>
    )}
  </>
);

function Folder({ bucket, prefix }: Place) {
  const [tokens, setTokens] = useState<string[]>([]);
  const [listing, setListing] = useState<Remote<Listing>>({});
  useEffect(() => {
    const read = async (signal: AbortSignal) => {
      const data = await listObjects(bucket, prefix, tokens.at(-1));
      if (!signal.aborted) setListing({ data });
    };
    return repeat(read, {
      pauseMillis: REFRESH_MILLIS,
      failed: (problem) => setListing((last) => ({ ...last, problem })),
      restartOn: changed,
    });
  }, [tokens, JSON.stringify(bucket.status?.keys)]);
  const turn = (to: string[]) => {
    setListing({});
    setTokens(to);
  };
  const next = listing.data?.next;
  const parents = prefix.split("/").slice(0, -1);
  const name = ({ key, size }: ObjectEntry) =>
    size === undefined ? <a href={folderLink(bucket, key)}>{key.slice(prefix.length)}</a> : key.slice(prefix.length) || "(folder marker)";
  return (
    <>
      <nav class="row" aria-label="Folders">
        <a href={folderLink(bucket, "")}>All objects</a>
        {parents.map((part, index) => [
          "/",
          <a key={part} href={folderLink(bucket, `${parents.slice(0, index + 1).join("/")}/`)}>
            {part || "(no name)"}
          </a>,
        ])}
      </nav>
      <Loaded from={listing}>
        {({ entries }) => (
          <Table
            label="objects"
            rows={entries}
            id={(row) => row.key}
            columns={[
              { title: "Name", cell: name },
              { title: "Changed", kind: "wide", cell: (row) => <Time value={row.changed} /> },
              { title: "Size", kind: "number", cell: (row) => row.size !== undefined && bytes(row.size) },
              { title: "Actions", kind: "actions", cell: (row) => row.size !== undefined && <Actions bucket={bucket} entry={row} /> },
            ]}
            empty={
              <Empty icon="buckets" title="No objects here">
                Objects that you or your applications upload appear here.
              </Empty>
            }
          />
        )}
      </Loaded>
      {(next || tokens.length > 0) && (
        <div class="row">
          <span class="muted grow">Page {tokens.length + 1}</span>
          <button type="button" disabled={tokens.length === 0} onClick={() => turn(tokens.slice(0, -1))}>
            Previous
          </button>
          <button type="button" disabled={!next} onClick={() => next && turn([...tokens, next])}>
            Next
          </button>
        </div>
      )}
    </>
  );
}

function obstacleOf({ canEdit }: Scope, { status }: Bucket): string | undefined {
  if (!canEdit) return "Only developers and owners can see the objects of a bucket.";
  if (status?.backend === "External") return "This bucket is on an external S3 cluster. Use an S3 client with its credentials.";
  return ["Ready", "Terminating"].includes(status?.phase ?? "") ? undefined : status?.message || "The bucket is not ready yet.";
}

export function BucketPage({ scope, name }: { scope: Scope; name: string }) {
  const prefix = useStore(route).query.get("prefix") ?? "";
  const parent: [string, string] = ["Buckets", link("projects", scope.name, "buckets")];
  return (
    <Loaded from={useWatch<Bucket>(withName(kubePath(scope.name, "buckets"), name))}>
      {([bucket]) => {
        if (!bucket) return <NotFound what="bucket" back={parent} />;
        const obstacle = obstacleOf(scope, bucket);
        return (
          <Page
            title={name}
            parent={parent}
            status={<Status value={bucket.status?.phase} />}
            about={isManaged(bucket) && "A database or a file system keeps its data here, so this page only reads it."}
            actions={!obstacle && isWritable(bucket) && <Upload bucket={bucket} prefix={prefix} />}
          >
            {obstacle ? <Notice>{obstacle}</Notice> : <Folder key={prefix} bucket={bucket} prefix={prefix} />}
          </Page>
        );
      }}
    </Loaded>
  );
}
