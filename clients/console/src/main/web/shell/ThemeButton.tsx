// SPDX-License-Identifier: Apache-2.0
import { Icon } from "../ui/Icon";

const root = document.documentElement;
root.dataset.theme = localStorage.getItem("theme") ?? "";

/** Switching back to the system's theme follows the system again. */
function toggle() {
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const next = (root.dataset.theme || system) === "dark" ? "light" : "dark";
  root.dataset.theme = next === system ? "" : next;
  localStorage.setItem("theme", root.dataset.theme);
}

export const ThemeButton = () => (
  <button type="button" class="quiet" aria-label="Switch between light and dark" onClick={toggle}>
    <Icon name="theme" />
  </button>
);
