// SPDX-License-Identifier: Apache-2.0
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { count } from "../../core/format";
import { type LogLine, visibleRows } from "../../core/logs";

/** The height of a row in content.css. */
const ROW_PIXELS = 20;
const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** Renders only the rows that are in view. It stays at the newest line until the user scrolls up. */
export function LogView({ lines, empty }: { lines: LogLine[]; empty: string }) {
  const box = useRef<HTMLDivElement>(null);
  const [scroll, setScroll] = useState({ top: 0, following: true });
  const top = scroll.following ? lines.length * ROW_PIXELS : scroll.top;
  const [first, end] = visibleRows(lines.length, ROW_PIXELS, top, innerHeight);

  useLayoutEffect(() => {
    if (scroll.following) box.current?.scrollTo({ top: box.current.scrollHeight });
  }, [lines, scroll.following]);

  function onScroll() {
    if (!box.current) return;
    const { scrollTop, scrollHeight, clientHeight } = box.current;
    setScroll({ top: scrollTop, following: scrollHeight - scrollTop - clientHeight < ROW_PIXELS });
  }

  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it */}
      <section ref={box} class="screen logs" aria-label="Log lines" tabIndex={0} onScroll={onScroll}>
        {lines.length === 0 && <p>{empty}</p>}
        <div style={{ height: `${lines.length * ROW_PIXELS}px`, paddingTop: `${first * ROW_PIXELS}px` }}>
          {lines.slice(first, end).map((line, index) => (
            <div key={first + index} class="line">
              <time dateTime={line.time} title={line.time}>
                {clock.format(new Date(line.time))}
              </time>
              <span class="source">{line.source}</span>
              {line.text}
            </div>
          ))}
        </div>
      </section>
      <div class="row">
        <small class="grow">{count(lines.length, "line")}</small>
        <button type="button" disabled={scroll.following} onClick={() => setScroll({ top, following: true })}>
          {scroll.following ? "Following" : "Follow new lines"}
        </button>
      </div>
    </>
  );
}
