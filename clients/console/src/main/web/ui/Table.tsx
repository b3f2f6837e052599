// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

const PAGE_ROWS = 50;
const MIN_ROWS_TO_FILTER = 8;

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** `wide` columns are left out on phones. `number` and `actions` are aligned to the right. `words` never breaks inside a word. */
  kind?: "wide" | "words" | "wide words" | "number" | "wide number" | "actions";
}

interface Props<T> {
  label: string;
  rows: T[];
  columns: Column<T>[];
  id: (row: T) => string | number;
  /** The text that the filter searches. Without it, there is no filter. */
  text?: (row: T) => string;
  empty?: ComponentChildren;
  pageRows?: number;
}

/** Renders one page of rows at a time, so its cost does not depend on their number. */
export function Table<T>({ label, rows, columns, id, text, empty, pageRows = PAGE_ROWS }: Props<T>) {
  const [filter, setFilter] = useState("");
  const [wantedPage, setPage] = useState(0);
  if (rows.length === 0) return <>{empty}</>;
  const search = filter.trim().toLowerCase();
  const matches = text && search ? rows.filter((row) => text(row).toLowerCase().includes(search)) : rows;
  const lastPage = Math.max(0, Math.ceil(matches.length / pageRows) - 1);
  const page = Math.min(wantedPage, lastPage);
  const shown = matches.slice(page * pageRows, (page + 1) * pageRows);
  return (
    <div class="table">
      {text && (rows.length >= MIN_ROWS_TO_FILTER || filter) && (
        <input
          type="search"
          aria-label={`Filter ${label}`}
          placeholder={`Filter ${label}`}
          value={filter}
          onInput={(event) => {
            setFilter(event.currentTarget.value);
            setPage(0);
          }}
        />
      )}
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, kind }) => (
              <th key={title} scope="col" class={kind}>
                <span class={kind === "actions" ? "hidden" : undefined}>{title}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => (
            <tr key={id(row)}>
              {columns.map(({ title, kind, cell }) => (
                <td key={title} class={kind}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {matches.length === 0 && <p class="table-foot muted">Nothing matches this filter.</p>}
      {lastPage > 0 && (
        <div class="table-foot row">
          <span class="muted grow">
            {page * pageRows + 1} to {page * pageRows + shown.length} of {matches.length.toLocaleString("en-US")}
          </span>
          <button type="button" disabled={page === 0} onClick={() => setPage(page - 1)}>
            Previous
          </button>
          <button type="button" disabled={page === lastPage} onClick={() => setPage(page + 1)}>
            Next
          </button>
        </div>
      )}
    </div>
  );
}
