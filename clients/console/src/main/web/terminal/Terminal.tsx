// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { recovered } from "../api/state";
import { type Command, exec } from "./exec";

/** An interactive command. It starts again by itself when a lost connection has come back. */
export function Terminal({ command, children }: { command: Command; children?: ComponentChildren }) {
  const element = useRef<HTMLDivElement>(null);
  const reconnect = useRef<HTMLButtonElement>(null);
  const [attempt, setAttempt] = useState(0);
  const [status, setStatus] = useState("");
  const restart = () => setAttempt((count) => count + 1);

  useEffect(() => {
    const cleanups: (() => void)[] = [];
    let cancelled = false;
    setStatus("Connecting…");
    import("./screen").then(
      ({ openScreen }) => {
        if (cancelled || !element.current) return;
        const { terminal, close } = openScreen(element.current, () => reconnect.current?.focus());
        const remote = exec(command, {
          opened() {
            setStatus("Connected. Ctrl+] leaves the terminal.");
            remote.resize(terminal.cols, terminal.rows);
            terminal.focus();
          },
          output: (data) => terminal.write(data),
          ended(reason, exited) {
            setStatus(reason);
            if (!exited) cleanups.push(recovered.subscribe(restart));
          },
        });
        terminal.onData(remote.type);
        terminal.onResize(({ cols, rows }) => remote.resize(cols, rows));
        cleanups.push(remote.close, close);
      },
      () => setStatus("The terminal could not be loaded. Reload the page."),
    );
    return () => {
      cancelled = true;
      for (const cleanup of cleanups) cleanup();
    };
  }, [JSON.stringify(command), attempt]);

  return (
    <>
      <div class="row">
        {children}
        <span class="muted grow" role="status">
          {status}
        </span>
        <button type="button" ref={reconnect} onClick={restart}>
          Reconnect
        </button>
      </div>
      <div class="screen">
        <div ref={element} />
      </div>
    </>
  );
}
