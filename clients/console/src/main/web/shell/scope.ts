// SPDX-License-Identifier: Apache-2.0
import type { Project, Zone } from "../api/types";

/** The project that a page shows. The permissions only decide which controls appear; the API enforces them. */
export interface Scope {
  zone: Zone;
  project: Project;
  name: string;
  canEdit: boolean;
  isOwner: boolean;
}

export const scopeOf = (project: Project, zone: Zone): Scope => ({
  zone,
  project,
  name: project.metadata.name,
  canEdit: project.role !== "viewer",
  isOwner: project.role === "owner" || project.role === "administrator",
});

export const titleOf = (project: Project) => project.spec.displayName || project.metadata.name;

/** The title, with the project's name if another project has the same title. */
export const distinctTitleOf = (project: Project, all: Project[]) =>
  all.some((other) => other !== project && titleOf(other) === titleOf(project))
    ? `${titleOf(project)} (${project.metadata.name})`
    : titleOf(project);
