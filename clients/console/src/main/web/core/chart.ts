// SPDX-License-Identifier: Apache-2.0
export type Point = [epochSecond: number, value: number];

export interface Frame {
  from: number;
  to: number;
  /** A longer pause between two points is drawn as a gap. */
  maxGap: number;
}

/** The top of the value axis: the lowest of 1, 2 or 5 times a power of ten that fits, counted in `unit`. */
export function axisTop(points: Point[], unit = 1): number {
  const peak = Math.max(0, ...points.map(([, value]) => value)) / unit;
  const power = 10 ** Math.floor(Math.log10(peak || 1));
  return ([1, 2, 5].find((step) => step * power >= peak) ?? 10) * power * unit;
}

export const across = (time: number, frame: Frame) => (100 * (time - frame.from)) / Math.max(1, frame.to - frame.from);

/** SVG paths in a box of 100 by 100, one for each unbroken run of points. */
export function shapes(points: Point[], frame: Frame, top: number): { line: string; area: string }[] {
  const runs: Point[][] = [];
  points.forEach((point, index) => {
    if (point[0] - (points[index - 1]?.[0] ?? -Infinity) > frame.maxGap || index === 0) runs.push([]);
    runs.at(-1)?.push(point);
  });
  return runs.map((run) => {
    const corners = run.map(([time, value]) => [across(time, frame), 100 - (100 * Math.max(0, value)) / top].map((n) => +n.toFixed(2)));
    const line = `M${corners.join("L")}h0`;
    return { line, area: `${line}V100H${corners[0]?.[0]}Z` };
  });
}

export const nearest = (points: Point[], time: number) =>
  points.reduce<Point | undefined>(
    (best, point) => (best && Math.abs(best[0] - time) <= Math.abs(point[0] - time) ? best : point),
    undefined,
  );
