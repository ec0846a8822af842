import { useId } from 'react';
import {
  FONT_SIZE,
  LINE_HEIGHT,
  layoutDiagram,
  type PlacedBox,
  type PlacedLink,
  WIDTH,
} from '../../../course/diagram-layout';
import type { Diagram } from '../../../course/schema';
import { useSettings } from '../../shared/state/settings';

/** Space for the strokes at the edges. */
const MARGIN = 2;

/** A chapter's diagram. Its caption says in words what it shows; screen readers also get the text of its boxes. */
export function DiagramFigure({ diagram }: { diagram: Diagram }) {
  const language = useSettings((settings) => settings.language);
  const arrow = useId();
  const { height, boxes, links } = layoutDiagram(diagram, language);
  return (
    <figure className="course-diagram">
      <svg
        viewBox={`${-MARGIN} ${-MARGIN} ${WIDTH + 2 * MARGIN} ${height + 2 * MARGIN}`}
        fontSize={FONT_SIZE}
        role="img"
        aria-label={boxes.map(({ lines }) => lines.map(({ text }) => text).join(' ')).join('; ')}
      >
        <marker
          id={arrow}
          viewBox="0 0 8 8"
          refX="8"
          refY="4"
          markerWidth="5"
          markerHeight="5"
          orient="auto-start-reverse"
        >
          <path d="M0 0L8 4L0 8z" />
        </marker>
        {boxes.map((box) => (
          <Box key={box.id} {...box} />
        ))}
        {links.map((link) => (
          <Link key={link.id} {...link} arrow={`url(#${arrow})`} />
        ))}
      </svg>
      <figcaption>{diagram.diagram[language]}</figcaption>
    </figure>
  );
}

function Box({ x, y, width, height, tone, lines }: PlacedBox) {
  const top = y + (height - (lines.length - 1) * LINE_HEIGHT) / 2;
  return (
    <g data-tone={tone}>
      <rect x={x} y={y} width={width} height={height} rx={6} />
      {lines.map(({ text, isTitle }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity but their position
        <text key={at} x={x + width / 2} y={top + at * LINE_HEIGHT} fontWeight={isTitle ? 700 : undefined}>
          {text}
        </text>
      ))}
    </g>
  );
}

function Link({ style, start, end, lines, label, arrow }: PlacedLink & { arrow: string }) {
  const isCrossed = style === 'cut' && (lines.length === 0 || start.y === end.y);
  return (
    <g data-link={style}>
      <line
        x1={start.x}
        y1={start.y}
        x2={end.x}
        y2={end.y}
        markerStart={style === 'both' ? arrow : undefined}
        markerEnd={style === 'both' || style === 'arrow' ? arrow : undefined}
      />
      {isCrossed && <path d={`M${(start.x + end.x) / 2 - 4} ${(start.y + end.y) / 2 - 4}l8 8m0 -8l-8 8`} />}
      {lines.map((text, at) => (
        <text key={text} x={label.x} y={label.y + at * LINE_HEIGHT}>
          {text}
        </text>
      ))}
    </g>
  );
}
