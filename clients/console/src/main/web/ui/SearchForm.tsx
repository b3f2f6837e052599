// SPDX-License-Identifier: Apache-2.0
import { fieldsOf } from "./fields";

interface Props {
  label: string;
  /** The accepted text, and the words in which the browser asks for it. */
  accepts: [pattern: string, description: string];
  value?: string;
  search: (text: string) => void;
}

export function SearchForm({ label, accepts: [pattern, description], value, search }: Props) {
  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    search(fieldsOf(event.currentTarget as HTMLFormElement).text?.trim() ?? "");
  }
  return (
    <form class="row" onSubmit={onSubmit}>
      <input
        class="grow"
        type="search"
        name="text"
        required
        pattern={`\\s*(${pattern})\\s*`}
        title={description}
        aria-label={label}
        placeholder={label}
        defaultValue={value}
        spellcheck={false}
      />
      <button type="submit">Look up</button>
    </form>
  );
}
