// SPDX-License-Identifier: Apache-2.0

import { useRef } from "preact/hooks";
import { type Database, presentSize, sizeOf } from "../../api/databases";
import type { Fields } from "../../core/deploy";
import { withOffset } from "../../core/recovery";
import { link } from "../../core/route";
import { go } from "../../shell/location";
import type { Scope } from "../../shell/scope";
import { Field, SelectField, SizeField } from "../../ui/fields";
import { OperationButton } from "../../ui/operations";

const DatabaseName = ({ label }: { label: string }) => (
  <Field label={label} name="name" required maxLength={28} hint="Up to 28 lower-case letters, digits and hyphens." />
);

function SizeFields({ from }: { from?: Database }) {
  const { size, cpu, memory } = from ? presentSize(from) : sizeOf();
  return (
    <div class="columns compact">
      <SizeField label="Storage" name="size" required defaultValue={size} hint="It can only grow" />
      <Field label="CPU" name="cpu" required defaultValue={cpu} hint="Such as 0.5 or 500m" />
      <SizeField label="Memory" name="memory" required defaultValue={memory} hint="At least 256Mi" />
    </div>
  );
}

/** The properties of a dialog that creates a database, and then opens its page. */
function useCreation(scope: Scope, more: (fields: Fields) => object) {
  const typedName = useRef("");
  return {
    project: scope.name,
    input(fields: Fields) {
      const { name = "", size, cpu, memory } = fields;
      typedName.current = name;
      return { name, size, cpu, memory, ...more(fields) };
    },
    done: () => go(link("projects", scope.name, "databases", typedName.current)),
  };
}

export const NewDatabase = ({ scope }: { scope: Scope }) => (
  <OperationButton
    {...useCreation(scope, ({ engine }) => ({ engine }))}
    operation="create-database"
    label="New database"
    title="Create a database"
    submit="Create database"
    confirmation="The database is being created."
  >
    <DatabaseName label="Name" />
    <SelectField
      label="Engine"
      name="engine"
      options={[
        ["postgres", "PostgreSQL"],
        ["redis", "Redis"],
      ]}
    />
    <SizeFields />
  </OperationButton>
);

export const ResizeDatabase = ({ scope, database }: { scope: Scope; database: Database }) => (
  <OperationButton
    project={scope.name}
    operation="resize-database"
    input={({ size, cpu, memory }) => ({ name: database.metadata.name, size, cpu, memory })}
    label="Resize"
    title={`Resize ${database.metadata.name}`}
    submit="Resize database"
    confirmation="The database is being resized."
  >
    <SizeFields from={database} />
  </OperationButton>
);

/** Restores a database, or the archive of a deleted one, as a new database. */
export const RestoreDatabase = ({ scope, source, from }: { scope: Scope; source: string; from?: Database }) => (
  <OperationButton
    {...useCreation(scope, ({ time = "" }) => ({ source, time: withOffset(time) }))}
    operation="restore-database"
    label="Restore"
    title={`Restore ${source}`}
    submit="Restore as a new database"
    confirmation="The database is being restored."
  >
    <DatabaseName label="Name of the new database" />
    <Field
      label="Time"
      name="time"
      placeholder="YYYY-MM-DD HH:MM:SS"
      hint={`In your time zone, ${Intl.DateTimeFormat().resolvedOptions().timeZone}, unless it ends with UTC or an offset. Leave it empty for the latest state.`}
    />
    <SizeFields from={from} />
  </OperationButton>
);
