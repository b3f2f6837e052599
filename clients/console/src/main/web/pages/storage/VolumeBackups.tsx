// SPDX-License-Identifier: Apache-2.0

import { scheduleBackups, undeleteVolume } from "../../api/backups";
import { change } from "../../api/kube";
import type { Volume } from "../../api/resources";
import { consoleText } from "../../core/advice";
import { bytes, words } from "../../core/format";
import type { Scope } from "../../shell/scope";
import { ActionButton, FormButton } from "../../ui/actions";
import { Notice } from "../../ui/feedback";
import { Field, NameField, TextField } from "../../ui/fields";
import { Card, type Fact } from "../../ui/layout";
import { OperationButton } from "../../ui/operations";
import { Table } from "../../ui/Table";
import { Time } from "../../ui/values";

const BACKUP_ROWS = 7;

const RESTORING = "The volume is being restored. Attach it under an application's Runtime.";

const FolderFields = ({ url }: { url?: string }) => (
  <>
    <Field
      label="Backup folder"
      name="url"
      type="url"
      required
      defaultValue={url}
      placeholder="https://s3.eu-west-1.amazonaws.com/bucket/folder"
      hint="In any S3-compatible store. The credentials keep their stored values if you leave them empty."
    />
    <div class="columns compact">
      <Field label="Region" name="region" placeholder={url ? "" : "us-east-1"} />
      <Field label="Access key" name="accessKey" />
      <Field label="Secret key" name="secretKey" type="password" autocomplete="new-password" />
    </div>
    <Field
      label="Passphrase"
      name="passphrase"
      type="password"
      autocomplete="new-password"
      hint="Keep it outside the zone. It cannot be changed, and no backup can be restored without it."
    />
    <TextField label="CA certificate" name="caBundle" rows={2} hint="Only for a store with a private CA, in PEM format." />
  </>
);

export function BackupButtons({ volume }: { volume: Volume }) {
  const backup = volume.spec?.backup;
  return (
    <>
      <FormButton
        label="Back up"
        title={`Back up ${volume.status?.claim}`}
        submit="Back up now and daily"
        work={(fields) => scheduleBackups(volume, fields)}
      >
        <FolderFields url={backup?.url} />
        <Field
          label="Backups to keep"
          name="keep"
          type="number"
          required
          min={1}
          max={1000}
          defaultValue={backup?.keep ?? (volume.status?.restore?.keep || 7)}
        />
      </FormButton>
      {backup && (
        <FormButton
          label="Stop backups"
          title="Stop the daily backups?"
          submit="Stop now"
          work={() => change("volumes", volume, { backup: null })}
        >
          <p>Existing backups stay in the folder.</p>
        </FormButton>
      )}
    </>
  );
}

export function backupFacts(volume?: Volume): Fact[] {
  const { backup, backupProgress, restore } = volume?.status ?? {};
  const share = ({ doneBytes, totalBytes }: { doneBytes: number; totalBytes: number }) => `${bytes(doneBytes)} of ${bytes(totalBytes)}`;
  const warning = (text?: string) => text && <Notice tone="warn">{consoleText(text)}</Notice>;
  return [
    ["Daily backups", volume && (volume.spec?.backup?.url ?? "Off")],
    ["Running backup", backupProgress && `${words(backupProgress.stage)}, ${share(backupProgress)}`],
    ["Last verified backup", backup?.provenAt && <Time value={backup.provenAt} />],
    ["Backup problem", warning(backup?.failure || backup?.warning)],
    ["Restored", restore && (restore.completedAt ? <Time value={restore.completedAt} /> : share(restore))],
    [
      "Restore problem",
      warning(
        restore?.missingBytes
          ? `${bytes(restore.missingBytes)} of the backup were missing or corrupt. Try an earlier backup.`
          : restore?.warning,
      ),
    ],
  ];
}

interface RestoreProps {
  scope: Scope;
  what: string;
  operation: "restore-snapshot" | "restore-backup";
  source: object;
}

export const RestoreButton = ({ scope, what, operation, source }: RestoreProps) => (
  <OperationButton
    project={scope.name}
    operation={operation}
    input={({ name }) => ({ name, ...source })}
    label="Restore"
    title={`Restore ${what}`}
    submit="Restore as a new volume"
    confirmation={RESTORING}
  >
    <NameField maxLength={63} />
  </OperationButton>
);

export const backupTime = (name: string) => name.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/, "$1-$2-$3 $4:$5:$6 UTC");

export function BackupTable({ scope, volume }: { scope: Scope; volume: Volume }) {
  const { url, names = [] } = volume.status?.backup ?? {};
  return (
    <Table
      label={`backups of ${volume.status?.claim}`}
      rows={names.toReversed()}
      pageRows={BACKUP_ROWS}
      id={(row) => row}
      columns={[
        { title: "Backup", cell: backupTime },
        {
          title: "Actions",
          kind: "actions",
          cell: (at) =>
            scope.canEdit && (
              <RestoreButton scope={scope} what={`the backup of ${backupTime(at)}`} operation="restore-backup" source={{ url, at }} />
            ),
        },
      ]}
    />
  );
}

export const RestoreFromFolder = ({ scope }: { scope: Scope }) => (
  <OperationButton
    project={scope.name}
    operation="restore-backup"
    input={(fields) => fields}
    label="Restore a backup"
    title="Restore a backup of any zone"
    submit="Restore as a new volume"
    confirmation={RESTORING}
  >
    <NameField maxLength={63} />
    <FolderFields />
    <div class="columns compact">
      <Field label="Day" name="at" hint="Such as 2026-12-24, in UTC. By default, the newest backup." />
      <Field label="Original volume" name="original" hint="If the folder has backups of several." />
    </div>
  </OperationButton>
);

export function DeletedVolumes({ scope, volumes }: { scope: Scope; volumes: Volume[] }) {
  const deleted = volumes.filter(({ spec, status }) => status?.deletedAt && status.sizeBytes && !spec?.purge);
  if (deleted.length === 0) return null;
  return (
    <Card title="Deleted volumes" about="A volume can be brought back for 7 days, while its name is free.">
      <Table
        label="deleted volumes"
        rows={deleted}
        id={(row) => row.metadata.uid}
        columns={[
          { title: "Name", cell: (row) => row.status?.claim },
          { title: "Deleted", cell: (row) => <Time value={row.status?.deletedAt} /> },
          {
            title: "Actions",
            kind: "actions",
            cell: (row) => scope.canEdit && <ActionButton work={() => undeleteVolume(row)}>Bring back</ActionButton>,
          },
        ]}
      />
    </Card>
  );
}
