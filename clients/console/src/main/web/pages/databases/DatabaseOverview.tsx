// SPDX-License-Identifier: Apache-2.0

import { type Database, engineOf, isRedis, sizeOf, startAction, usersOf } from "../../api/databases";
import { change } from "../../api/kube";
import type { Application } from "../../api/resources";
import type { Fields } from "../../core/deploy";
import { bytes, cores, quantity } from "../../core/format";
import { utcText } from "../../core/recovery";
import { link } from "../../core/route";
import type { Scope } from "../../shell/scope";
import { FormButton } from "../../ui/actions";
import { SelectField } from "../../ui/fields";
import { Card, type Fact, Facts } from "../../ui/layout";
import { SecretValue } from "../../ui/SecretValue";
import { Copyable } from "../../ui/values";
import { ResizeDatabase } from "./DatabaseFields";
import { storageOf } from "./Databases";

interface Props {
  scope: Scope;
  database: Database;
}

function AccessButtons({ database }: Props) {
  const isPublic = database.spec.publicAccess;
  return (
    <>
      <FormButton
        label={isPublic ? "Make private" : "Make public"}
        title={isPublic ? "End public access?" : "Allow public access?"}
        submit={isPublic ? "End public access" : "Allow public access"}
        work={() => change("databases", database, { publicAccess: !isPublic })}
      >
        <p>
          {isPublic
            ? "Only the project's applications can connect afterwards."
            : "Anyone on the Internet who has the password can connect over TLS."}
        </p>
      </FormButton>
      <FormButton label="Rotate password" title="Rotate the password?" submit="Rotate now" work={() => startAction(database, "password")}>
        <p>Attached applications restart with a new user and password. The old ones are then revoked, so other clients need the new URL.</p>
      </FormButton>
    </>
  );
}

function ServerButtons({ scope, database }: Props) {
  const { metadata, status } = database;
  const current = Number.parseInt(status?.version ?? "", 10);
  const newer = isRedis(database) ? [] : (status?.majorVersions ?? []).filter((major) => major > current);
  const upgrade = ({ major }: Fields) =>
    startAction(database, "upgrade", major ? { majorVersion: Number(major) } : {}).then(() => `${metadata.name} is being upgraded.`);
  return (
    <>
      {(status?.upgradeAvailable || newer.length > 0) && (
        <FormButton label="Upgrade" title={`Upgrade ${metadata.name}?`} submit="Upgrade now" work={upgrade}>
          <p>The server restarts with the zone's current version, and is unavailable meanwhile. An upgrade cannot be undone.</p>
          {newer.length > 0 && (
            <SelectField label="Major version" name="major" options={[current, ...newer].map((major) => [`${major}`, `${major}`])} />
          )}
        </FormButton>
      )}
      <ResizeDatabase scope={scope} database={database} />
    </>
  );
}

export function DatabaseOverview({ applications, ...props }: Props & { applications: Application[] }) {
  const { scope, database } = props;
  const { spec, status } = database;
  const hidden = (label: string, entry: string, exists = true): Fact => [
    label,
    scope.canEdit && exists && status?.secret && (
      <SecretValue key={status.passwordNonce} project={scope.name} secret={status.secret} entry={entry} label={label} />
    ),
  ];
  const users = usersOf(database, applications).map((name) => (
    <div key={name}>
      <a href={link("projects", scope.name, "apps", name, "variables")}>{name}</a>
    </div>
  ));
  return (
    <>
      <Card title="Connection" actions={scope.canEdit && <AccessButtons {...props} />}>
        <Facts
          items={[
            ["Attached to", users.length > 0 ? users : "Nothing yet. Choose Attach database under an application's Variables."],
            ["Private address", status?.endpoint && <Copyable text={status.endpoint} label="private address" />],
            hidden("Private URL", isRedis(database) ? "REDIS_URL" : "DATABASE_URL"),
            [
              "Public address",
              status?.publicEndpoint ? (
                <Copyable text={status.publicEndpoint} label="public address" />
              ) : spec.publicAccess ? (
                "Pending"
              ) : (
                "None"
              ),
            ],
            hidden("Public URL", "PUBLIC_URL", Boolean(status?.publicEndpoint)),
            hidden("User", "USER"),
            hidden("Password", "PASSWORD"),
            [
              "Rotation",
              spec.passwordNonce &&
                (spec.passwordNonce === status?.passwordNonce ? "The old password is revoked." : "The old password is still valid."),
            ],
          ]}
        />
      </Card>
      <Card title="Server" actions={scope.canEdit && <ServerButtons {...props} />}>
        <Facts
          items={[
            ["Engine", `${engineOf(database)}${status?.upgradeAvailable ? " (an upgrade is available)" : ""}`],
            ["Storage", storageOf(database)],
            ["CPU", cores(quantity(sizeOf(spec).cpu))],
            ["Memory", bytes(quantity(sizeOf(spec).memory))],
            ["Restored to", status?.restoredTo && `${utcText(status.restoredTo)} UTC`],
          ]}
        />
      </Card>
    </>
  );
}
