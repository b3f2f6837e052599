// SPDX-License-Identifier: Apache-2.0
// The terminal emulator. It is larger than the rest of the console, and is loaded when a terminal opens.
import { Terminal } from "xterm";

const FONT = { fontFamily: "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace", fontSize: 13 };
/** A shell that redraws its prompt in a few columns erases the lines above it. */
const MIN_WIDTH_PIXELS = 150;

/** Opens a terminal that fills an element. It captures Tab, so Ctrl+] calls `leave`. */
export function openScreen(element: HTMLElement, leave: () => void) {
  const terminal = new Terminal({
    ...FONT,
    scrollback: 5000,
    screenReaderMode: true,
    theme: { background: "#101118", foreground: "#e4e5ee" },
  });
  terminal.open(element);
  terminal.attachCustomKeyEventHandler((event) => {
    if (!(event.ctrlKey && event.key === "]")) return true;
    leave();
    return false;
  });
  const observer = new ResizeObserver(() => {
    const screen = element.querySelector(".xterm-screen")?.getBoundingClientRect();
    if (!screen?.width || element.clientWidth < MIN_WIDTH_PIXELS) return;
    const scrollbarPixels = 16;
    const columns = Math.floor(((element.clientWidth - scrollbarPixels) * terminal.cols) / screen.width);
    terminal.resize(columns, Math.max(1, Math.floor((element.clientHeight * terminal.rows) / screen.height)));
  });
  observer.observe(element);
  return {
    terminal,
    close() {
      observer.disconnect();
      terminal.dispose();
    },
  };
}
