// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren, InputHTMLAttributes, SelectHTMLAttributes, TextareaHTMLAttributes } from "preact";
import { useId } from "preact/hooks";
import type { Fields } from "../core/deploy";

interface Labels {
  label: string;
  hint?: ComponentChildren;
}

function Labelled({
  label,
  hint,
  children,
}: Labels & { children: (ids: { id: string; "aria-describedby"?: string }) => ComponentChildren }) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, "aria-describedby": hint ? `${id}-hint` : undefined })}
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}

const LITERAL = { autocomplete: "off", autocapitalize: "off", spellcheck: false } as const;

export const Field = ({ label, hint, ...input }: Labels & InputHTMLAttributes) => (
  <Labelled label={label} hint={hint}>
    {(ids) => <input {...LITERAL} {...ids} {...input} />}
  </Labelled>
);

export const TextField = ({ label, hint, ...area }: Labels & TextareaHTMLAttributes) => (
  <Labelled label={label} hint={hint}>
    {(ids) => <textarea rows={3} {...LITERAL} {...ids} {...area} />}
  </Labelled>
);

type Options = { options: [value: string, label: string][] };

export const Select = ({ options, ...select }: Options & SelectHTMLAttributes) => (
  <select {...select}>
    {options.map(([value, label]) => (
      <option key={value} value={value}>
        {label}
      </option>
    ))}
  </select>
);

export const SelectField = ({ label, hint, ...select }: Labels & Options & SelectHTMLAttributes) => (
  <Labelled label={label} hint={hint}>
    {(ids) => <Select {...ids} {...select} />}
  </Labelled>
);

export const Checkbox = ({ label, name }: { label: string; name: string }) => (
  <label class="checkbox">
    <input type="checkbox" name={name} /> {label}
  </label>
);

export const NameField = ({ minLength = 1, maxLength }: { minLength?: number; maxLength: number }) => (
  <Field
    label="Name"
    name="name"
    required
    pattern="[a-z]([a-z0-9\-]*[a-z0-9])?"
    minLength={minLength}
    maxLength={maxLength}
    hint={`${minLength} to ${maxLength} lower-case letters, digits and hyphens, starting with a letter.`}
  />
);

/** A size needs its unit, because Kubernetes reads a plain number as bytes. */
export const SizeField = (props: Labels & InputHTMLAttributes) => (
  <Field pattern="[0-9]+(\.[0-9]+)?[MGT]i?" title="A size with its unit, such as 512Mi or 10Gi" {...props} />
);

export const AmountField = ({ hint, label = "Amount in dollars" }: Partial<Labels>) => (
  <Field label={label} name="amount" inputMode="decimal" placeholder="25.00" required hint={hint} />
);

export const fieldsOf = (form: HTMLFormElement): Fields =>
  Object.fromEntries([...new FormData(form)].flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : [])));
