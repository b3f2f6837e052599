// SPDX-License-Identifier: Apache-2.0
import { useState } from "preact/hooks";
import { across, axisTop, type Frame, nearest, type Point, shapes } from "../core/chart";
import { Card } from "./layout";

interface Props {
  title: string;
  points: Point[];
  frame: Frame;
  format: (value: number) => string;
  /** The axis ends at a round number of this unit. */
  unit?: number;
}

export function Chart({ title, points, frame, format, unit }: Props) {
  const [hovered, setHovered] = useState<Point>();
  const top = axisTop(points, unit);
  const shown = hovered ?? points.at(-1);
  const day = frame.to - frame.from > 86_400 ? ({ month: "short", day: "numeric" } as const) : {};
  const clock = (second: number) => new Date(second * 1000).toLocaleString(undefined, { ...day, hour: "2-digit", minute: "2-digit" });
  const peak = Math.max(0, ...points.map(([, value]) => value));

  function hover(event: PointerEvent) {
    const box = (event.currentTarget as Element).getBoundingClientRect();
    setHovered(nearest(points, frame.from + ((event.clientX - box.left) / box.width) * (frame.to - frame.from)));
  }

  return (
    <Card
      title={title}
      actions={shown && <span class="reading">{hovered ? `${format(shown[1])} at ${clock(shown[0])}` : format(shown[1])}</span>}
    >
      <div class="chart">
        <small>{shown ? format(top) : "No samples in this time."}</small>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={shown ? `${title}, with a peak of ${format(peak)}` : `${title}, without samples`}
          onPointerMove={hover}
          onPointerLeave={() => setHovered(undefined)}
        >
          <path class="grid" d="M0 0H100M0 50H100M0 100H100" />
          {shapes(points, frame, top).map(({ line, area }) => (
            <g key={line}>
              <path class="area" d={area} />
              <path class="line" d={line} />
            </g>
          ))}
          {hovered && <path class="cursor" d={`M${across(hovered[0], frame)} 0V100`} />}
        </svg>
        <div class="row">
          <small class="grow">{clock(frame.from)}</small>
          <small>{clock(frame.to)}</small>
        </div>
      </div>
    </Card>
  );
}
