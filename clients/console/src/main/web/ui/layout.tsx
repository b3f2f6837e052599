// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useEffect, useId } from "preact/hooks";

interface PageProps {
  title: string;
  about?: ComponentChildren;
  parent?: [label: string, href: string];
  status?: ComponentChildren;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function Page({ title, about, parent, status, actions, children }: PageProps) {
  useEffect(() => {
    document.title = `${title} · StateMesh`;
  }, [title]);
  return (
    <>
      <div class="page-head">
        <div>
          {parent && (
            <a class="parent" href={parent[1]}>
              {parent[0]}
            </a>
          )}
          <div class="row">
            <h1>{title}</h1>
            {status}
          </div>
          {about && <p class="muted">{about}</p>}
        </div>
        <div class="row">{actions}</div>
      </div>
      {children}
    </>
  );
}

interface CardProps {
  title: string;
  about?: string;
  actions?: ComponentChildren;
  children: ComponentChildren;
}

export function Card({ title, about, actions, children }: CardProps) {
  const id = useId();
  return (
    <section class="card" aria-labelledby={id}>
      <div class="card-head">
        <div>
          <h2 id={id}>{title}</h2>
          {about && <p class="muted">{about}</p>}
        </div>
        <div class="row">{actions}</div>
      </div>
      {children}
    </section>
  );
}

export type Fact = [label: string, value: ComponentChildren, note?: ComponentChildren];

/** Headline figures. */
export const Stats = ({ items }: { items: Fact[] }) => (
  <dl class="stats">
    {items.map(([label, value, note]) => (
      <div key={label}>
        <dt>{label}</dt>
        <dd class="figure">{value}</dd>
        {note && <dd class="muted">{note}</dd>}
      </div>
    ))}
  </dl>
);

/** Labelled values. Those without a value are left out. */
export const Facts = ({ items }: { items: Fact[] }) => (
  <dl class="facts">
    {items
      .filter(([, value]) => value || value === 0)
      .map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
  </dl>
);

export const Tabs = ({ label, items }: { label: string; items: { label: string; href: string; current: boolean }[] }) => (
  <nav class="tabs" aria-label={label}>
    {items.map((item) => (
      <a key={item.href} href={item.href} aria-current={item.current ? "page" : undefined}>
        {item.label}
      </a>
    ))}
  </nav>
);
