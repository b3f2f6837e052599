// SPDX-License-Identifier: Apache-2.0
// A command in a container, over Kubernetes' WebSocket protocol. The first byte of each message is its channel.
import { kubePath } from "../api/kube";

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const STATUS = 3;
const RESIZE = 4;

export interface Command {
  project: string;
  pod: string;
  container: string;
  words: string[];
  /** Input that makes the command exit, because not every container runtime ends it with its connection. */
  farewell?: string;
}

interface Listener {
  opened(): void;
  output(data: Uint8Array): void;
  /** `exited` is false if the connection ended while the command was running. */
  ended(reason: string, exited: boolean): void;
}

export function exec({ project, pod, container, words, farewell }: Command, listener: Listener) {
  const query = new URLSearchParams({ container, stdin: "true", stdout: "true", tty: "true" });
  for (const word of words) query.append("command", word);
  const url = `${location.origin.replace("http", "ws")}/api${kubePath(project, "pods", pod, "exec")}?${query}`;
  const socket = new WebSocket(url, ["v5.channel.k8s.io", "v4.channel.k8s.io"]);
  let status = "";
  socket.binaryType = "arraybuffer";
  socket.onopen = listener.opened;
  socket.onmessage = ({ data }) => {
    const message = new Uint8Array(data);
    if (message[0] === STDOUT || message[0] === STDERR) listener.output(message.subarray(1));
    if (message[0] === STATUS) status += new TextDecoder().decode(message.subarray(1));
  };
  socket.onclose = () =>
    status
      ? listener.ended(JSON.parse(status).message ?? "The command has exited.", true)
      : listener.ended("The connection has ended.", false);

  function send(channel: number, text: string) {
    if (socket.readyState === WebSocket.OPEN) socket.send(new TextEncoder().encode(String.fromCharCode(channel) + text));
  }

  return {
    type: (text: string) => send(STDIN, text),
    resize: (columns: number, rows: number) => send(RESIZE, JSON.stringify({ Width: columns, Height: rows })),
    close() {
      socket.onclose = socket.onmessage = null;
      if (farewell) send(STDIN, farewell);
      socket.close();
    },
  };
}
