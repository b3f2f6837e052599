// SPDX-License-Identifier: Apache-2.0

import { type Database, isRedis, serverOf, startAction } from "../../api/databases";
import { change, kubePath } from "../../api/kube";
import type { Volume } from "../../api/resources";
import { consoleText } from "../../core/advice";
import { bytes, count, words } from "../../core/format";
import { utcText } from "../../core/recovery";
import type { Scope } from "../../shell/scope";
import { ActionButton, FormButton } from "../../ui/actions";
import { Notice } from "../../ui/feedback";
import { Field } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card, Facts } from "../../ui/layout";
import { SecretValue } from "../../ui/SecretValue";
import { Table } from "../../ui/Table";
import { Copyable, Time } from "../../ui/values";
import { backupFacts, backupTime } from "../storage/VolumeBackups";
import { RestoreDatabase } from "./DatabaseFields";

interface Props {
  scope: Scope;
  database: Database;
}

const KINDS: Record<string, string> = { full: "Full", diff: "Differential", incr: "Incremental" };

function RetentionButton({ database }: { database: Database }) {
  const { enabled = true, retentionDays = 7 } = database.spec.backups ?? {};
  return (
    <FormButton
      label={enabled ? "Retention" : "Turn on"}
      title="Keep backups"
      submit="Save"
      work={({ days }) => change("databases", database, { backups: { enabled: true, retentionDays: Number(days) } })}
    >
      <Field
        label="Days"
        name="days"
        type="number"
        required
        min={1}
        max={365}
        defaultValue={retentionDays}
        hint="How far back a restore can go. Older backups are deleted."
      />
    </FormButton>
  );
}

/** The backups of Redis are those of its volume. */
function RedisBackups({ scope, database }: Props) {
  const { name } = database.metadata;
  const volumes = useWatch<Volume>(kubePath(scope.name, "volumes"));
  const volume = volumes.data?.find(({ status }) => status?.claim === serverOf(name) && !status.deletedAt);
  const names = volume?.status?.backup?.names ?? [];
  const backUp = (of: Volume) => change("volumes", of, { backup: { nonce: new Date().toISOString() } }).then(() => "A backup is starting.");
  const actions = (
    <>
      <RetentionButton database={database} />
      {volume?.spec?.backup && <ActionButton work={() => backUp(volume)}>Back up now</ActionButton>}
      {names.length > 0 && <RestoreDatabase scope={scope} source={name} from={database} />}
    </>
  );
  return (
    <Card
      title="Daily backups"
      about="Redis is restored from its last backup before the time that you choose."
      actions={scope.canEdit && actions}
    >
      <Facts items={backupFacts(volume)} />
      <Table
        label="backups"
        rows={names.toReversed()}
        id={(row) => row}
        columns={[{ title: "Backup", cell: backupTime }]}
        empty={<p class="muted">This database has no backups to restore.</p>}
      />
    </Card>
  );
}

export const DatabaseBackups = (props: Props) => (isRedis(props.database) ? <RedisBackups {...props} /> : <Archive {...props} />);

function Archive({ scope, database }: Props) {
  const { metadata, spec, status } = database;
  const { windows = [], items = [], archive, url, verifiedAt, backupNonce } = status?.backups ?? {};
  const { enabled = true, retentionDays = 7 } = spec.backups ?? {};
  const [first, last] = [windows[0], windows.at(-1)];
  // A first backup or test restore that is still to come is not a problem.
  const warnings =
    status?.conditions?.filter(
      (each) => each.type !== "Ready" && each.status === "False" && each.reason !== "BackupPending" && each.message !== status.message,
    ) ?? [];
  const actions = (
    <>
      <RetentionButton database={database} />
      {enabled && <ActionButton work={() => startAction(database, "backup").then(() => "A backup is starting.")}>Back up now</ActionButton>}
      {enabled && first && (
        <ActionButton work={() => startAction(database, "verify").then(() => "A test restore is starting.")}>Test now</ActionButton>
      )}
      {first && <RestoreDatabase scope={scope} source={metadata.name} from={database} />}
    </>
  );
  return (
    <>
      {!enabled && <Notice tone="warn">Backups are turned off, so new changes cannot be restored.</Notice>}
      {warnings.map(({ type, message, reason }) => (
        <Notice key={type} tone="warn">
          {consoleText(message ?? words(reason ?? type))}
        </Notice>
      ))}
      {windows.slice(1).map(({ from }, index) => (
        <Notice key={from} tone="warn">
          The archive has a gap. Times between {utcText(windows[index]?.to ?? from)} and {utcText(from, Math.ceil)} UTC cannot be restored.
        </Notice>
      ))}
      <Card
        title="Point-in-time recovery"
        about="Another zone can restore from the location with the passphrase, so keep a copy of it elsewhere."
        actions={scope.canEdit && actions}
      >
        <Facts
          items={[
            ["Recoverable from", first && `${utcText(first.from, Math.ceil)} UTC`],
            ["Archived until", last && `${utcText(last.to)} UTC`],
            ["Kept for", count(retentionDays, "day")],
            ["Last test restore", verifiedAt ? <Time value={verifiedAt} /> : "None yet"],
            ["Requested backup", spec.backupNonce && spec.backupNonce !== backupNonce && "Not complete yet"],
            ["Location", url && <Copyable text={url} label="location" />],
            [
              "Passphrase",
              scope.canEdit && archive && <SecretValue project={scope.name} secret={archive} entry="passphrase" label="passphrase" />,
            ],
          ]}
        />
      </Card>
      <Card title="Recent backups">
        <Table
          label="backups"
          rows={items.toReversed()}
          id={(row) => row.name}
          columns={[
            { title: "Completed (UTC)", cell: (row) => utcText(row.finishedAt) },
            { title: "Kind", kind: "words", cell: (row) => KINDS[row.type] ?? row.type },
            { title: "Size", kind: "number", cell: (row) => bytes(row.sizeBytes) },
          ]}
          empty={<p class="muted">Nothing can be restored until the first backup is complete.</p>}
        />
      </Card>
    </>
  );
}
