// SPDX-License-Identifier: Apache-2.0
import { useRef } from "preact/hooks";
import { kubePath } from "../../api/kube";
import type { Application } from "../../api/resources";
import type { GitSource } from "../../api/sources";
import { type Fields, suggestName } from "../../core/deploy";
import { registryOf } from "../../core/git";
import { Problem } from "../../core/problem";
import { sourceOf } from "../../core/sources";
import { decodeFile } from "../../core/variables";
import { ProblemView } from "../../ui/feedback";
import { Field, SelectField, SizeField, TextField } from "../../ui/fields";
import { useAction, useWatch } from "../../ui/hooks";
import { Card } from "../../ui/layout";
import { GitFields } from "../git/GitFields";

/** The limit of the server, which parses the files of all users. */
const MAX_FILE_BYTES = 128 << 10;

interface SourceProps {
  source: "image" | "git";
  fields: Fields;
  application?: Application;
  connected?: GitSource;
}

export function SourceFields({ source, fields, application, connected }: SourceProps) {
  const image = application?.spec.containers[0]?.image;
  const known = sourceOf(application?.metadata.annotations, image);
  return (
    <>
      {source === "image" ? (
        <Field label="Image" name="image" placeholder={image ?? "nginx:1.27"} hint={image && "Empty fields keep their current values."} />
      ) : (
        <GitFields key={connected?.metadata.uid} spec={connected?.spec ?? (known && { repository: known.git })} />
      )}
      {!application && <Field label="Name" name="name" placeholder={suggestName(fields[source] ?? "")} />}
      <details>
        <summary>{source === "image" ? "Private registry" : "Private base images"}</summary>
        <div class="columns compact">
          <Field label="Registry" name="registry" placeholder={registryOf(fields.image?.trim() || "")} />
          <Field label="Registry user" name="registryUser" />
          <Field label="Registry password" name="registryPassword" type="password" autocomplete="new-password" />
        </div>
      </details>
    </>
  );
}

function DatabaseField({ project }: { project: string }) {
  const names = useWatch(kubePath(project, "databases")).data?.map(({ metadata }) => metadata.name);
  return names ? (
    <SelectField
      label="Database"
      name="database"
      options={[["", "None"], ...names.map((name): [string, string] => [name, name])]}
      hint={
        names.length > 0
          ? "The application gets its address as DATABASE_URL, or as REDIS_URL."
          : "Create one under Databases. You can also attach it later."
      }
    />
  ) : null;
}

export function SettingsFields({ project, application }: { project: string; application?: Application }) {
  const spec = application?.spec;
  const requests = spec?.containers[0]?.resources?.requests;
  return (
    <>
      <Card title="Resources" about="CPU and memory are reserved for each replica.">
        <div class="columns compact">
          <Field
            label="Port"
            name="port"
            type="number"
            min={1}
            max={65535}
            placeholder={`${spec?.entrypoints?.[0]?.port ?? ""}`}
            hint="Published over HTTPS"
          />
          <Field label="Replicas" name="replicas" type="number" min={0} max={1000} placeholder={`${spec?.replicas ?? 1}`} />
          <Field label="CPU" name="cpu" placeholder={requests?.cpu} hint="Such as 0.5 or 500m" />
          <SizeField label="Memory" name="memory" placeholder={requests?.memory} hint="Such as 256Mi or 2Gi" />
          {!application && <Field label="Volume path" name="volumePath" hint="A folder that persists" />}
          {!application && <SizeField label="Volume size" name="volumeSize" placeholder="1Gi" />}
        </div>
      </Card>
      <Card title="Environment">
        <TextField
          label="Variables"
          name="env"
          placeholder="NAME=value"
          hint="One on each line. Put a value of several lines in quotes. All members can read them."
        />
        <TextField
          label="Secrets"
          name="secretEnv"
          placeholder="NAME=value"
          hint="Variables that are stored in a Secret, and hidden from viewers."
        />
        {!application && <DatabaseField project={project} />}
      </Card>
    </>
  );
}

export function ComposeFields({ changed }: { changed: () => void }) {
  const { problem, run } = useAction();
  const box = useRef<HTMLDivElement>(null);
  async function load(file: File) {
    if (file.size > MAX_FILE_BYTES)
      throw new Problem(`The file ${file.name} is larger than 128 KiB.`, { next: ["with the CLI: statemesh deploy -f FILE"] });
    const text = decodeFile(file.name, new Uint8Array(await file.arrayBuffer()));
    Object.assign(box.current?.querySelector("textarea") ?? {}, { value: text });
    changed();
  }
  return (
    <div class="stack" ref={box}>
      <Field label="Name" name="name" hint="A file replaces only the services that were deployed under the same name." />
      <Field
        label="Open a file"
        type="file"
        accept=".yaml,.yml,.json"
        onChange={({ currentTarget: { files } }) => files?.[0] && run(() => load(files[0] as File))}
      />
      <ProblemView problem={problem} />
      <TextField
        label="Content"
        name="compose"
        rows={14}
        placeholder={"services:\n  web:\n    image: nginx:1.27\n    ports: [{target: 80, app_protocol: http}]"}
        hint="Services that build from or mount local files need the CLI: statemesh deploy."
      />
      <TextField label="Content of .env" name="dotEnv" placeholder="NAME=value" hint="Values for the variables in the file." />
    </div>
  );
}
