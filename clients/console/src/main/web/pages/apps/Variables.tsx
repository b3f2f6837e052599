// SPDX-License-Identifier: Apache-2.0

import { DATABASE_LABEL, type Database } from "../../api/databases";
import { kubePath } from "../../api/kube";
import type { ApplicationSpec, Bucket, Resource } from "../../api/resources";
import { unescaped } from "../../core/changes";
import type { Fields } from "../../core/deploy";
import { unusedName } from "../../core/problem";
import { Field, SelectField, TextField } from "../../ui/fields";
import { useWatch } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { SecretValue } from "../../ui/SecretValue";
import { Table } from "../../ui/Table";
import { ChangeButton } from "./ReviewedForm";
import type { TabProps } from "./tab";

type Variable = NonNullable<ApplicationSpec["containers"][number]["env"]>[number];

const setting = (name: string, { value = "", kind }: Fields) => ({ [kind === "secret" ? "secretEnv" : "env"]: { [name]: value } });

/** The database or bucket that provides a variable. */
function providerOf({ secret }: Variable) {
  const [, kind, name] = /^(database|bucket)\.([^.]+)/.exec(secret?.name ?? "") ?? [];
  return kind && `${kind} ${name}`;
}

function ValueFields({ variable }: { variable?: Variable }) {
  const kinds: [string, string][] = [
    ["plain", "Variable: all members can read it"],
    ["secret", "Secret: hidden from viewers"],
  ];
  return (
    <>
      <TextField
        label="Value"
        name="value"
        rows={4}
        required={Boolean(variable?.secret)}
        defaultValue={unescaped(variable?.value ?? "")}
        hint="It is stored as you type it, and can have several lines. Do not add quotes."
      />
      <SelectField label="Kind" name="kind" options={variable?.secret ? kinds.reverse() : kinds} />
    </>
  );
}

function Attach(props: TabProps) {
  const project = props.scope.name;
  const isLive = ({ metadata }: Resource) => !metadata.deletionTimestamp;
  const databases = (useWatch<Database>(kubePath(project, "databases")).data ?? []).filter(isLive);
  const keys = (useWatch<Bucket>(kubePath(project, "buckets")).data ?? [])
    .filter((bucket) => isLive(bucket) && !bucket.metadata.ownerReferences?.length && !bucket.metadata.labels?.[DATABASE_LABEL])
    .flatMap(({ metadata, status }) =>
      (status?.keys ?? []).map(({ name }): [string, string] => [`${metadata.name}:${name}`, `${metadata.name} (key ${name})`]),
    );
  return (
    <>
      {databases.length > 0 && (
        <ChangeButton
          {...props}
          label="Attach database"
          title="Attach a database"
          settings={({ database, variable }) => ({ databases: [variable ? `${database}:${variable}` : database] })}
        >
          <SelectField label="Database" name="database" options={databases.map(({ metadata }) => [metadata.name, metadata.name])} />
          <Field label="Variable" name="variable" pattern="[A-Za-z_]\w*" hint="By default DATABASE_URL, or REDIS_URL for Redis." />
        </ChangeButton>
      )}
      {keys.length > 0 && (
        <ChangeButton
          {...props}
          label="Attach bucket"
          title="Attach a bucket"
          settings={({ key = "" }) => ({ bucket: key.split(":")[0], bucketKey: key.split(":")[1] })}
        >
          <SelectField
            label="Bucket"
            name="key"
            options={keys}
            hint="Sets BUCKET_NAME and the variables that AWS SDKs read, in place of those of another bucket."
          />
        </ChangeButton>
      )}
    </>
  );
}

export function Variables(props: TabProps) {
  const { scope, application } = props;
  const variables = application.spec.containers[0]?.env ?? [];
  const shown = ({ name, value = "", secret }: Variable) => {
    if (!secret) return <pre class="plain">{unescaped(value)}</pre>;
    return scope.canEdit ? <SecretValue project={scope.name} secret={secret.name} entry={secret.key} label={name} /> : "(secret)";
  };
  function actions(variable: Variable) {
    const { name } = variable;
    const provider = providerOf(variable);
    if (provider) {
      const unsetEnv = variables.filter((each) => providerOf(each) === provider).map((each) => each.name);
      return <ChangeButton {...props} label="Detach" title={`Detach the ${provider}?`} settings={() => ({ unsetEnv })} />;
    }
    return (
      <>
        <ChangeButton {...props} label="Edit" title={`Edit ${name}`} settings={(fields) => setting(name, fields)}>
          <ValueFields variable={variable} />
        </ChangeButton>
        <ChangeButton {...props} label="Remove" title={`Remove ${name}?`} settings={() => ({ unsetEnv: [name] })} />
      </>
    );
  }
  const buttons = (
    <>
      <Attach {...props} />
      <ChangeButton
        {...props}
        label="Add variable"
        title="Add a variable"
        settings={(fields) => setting(unusedName("variable", fields.name, variables), fields)}
      >
        <Field label="Name" name="name" required pattern="[A-Za-z_][\w.\-]*" hint="Letters, digits and underscores, such as API_KEY." />
        <ValueFields />
      </ChangeButton>
    </>
  );
  return (
    <Card title="Variables and secrets" about="Each change is a release, which you can roll back." actions={scope.canEdit && buttons}>
      <Table
        label="variables"
        rows={variables}
        id={(row) => row.name}
        text={(row) => row.name}
        columns={[
          {
            title: "Name",
            cell: (row) => (
              <>
                <code>{row.name}</code>
                {providerOf(row) && <p class="muted">From the {providerOf(row)}</p>}
              </>
            ),
          },
          { title: "Value", cell: shown },
          { title: "Actions", kind: "actions", cell: actions },
        ]}
        empty={<p class="muted">The application has no variables. Databases and buckets of the project can also be attached here.</p>}
      />
    </Card>
  );
}
