// SPDX-License-Identifier: Apache-2.0
import { fieldsOf } from "./fields";

export function SearchForm({ label, value, search }: { label: string; value?: string; search: (text: string) => void }) {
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
        aria-label={label}
        placeholder={label}
        defaultValue={value}
        spellcheck={false}
      />
      <button type="submit">Look up</button>
    </form>
  );
}
