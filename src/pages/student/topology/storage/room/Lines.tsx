import { lengthOf, partOf, pointAlong, roundedPath, severedPath } from '../../layout/geometry';
import { Wires } from '../../mechanism/Wire';
import type { Line, Mark, Tone } from '../layout/parts';
import { CUT } from '../layout/routes';

/** Where lines share a stretch, the later one covers the earlier. */
const TONES: readonly Tone[] = ['known', 'idle', 'held', 'plain', 'waits', 'writes'];
const SQUARE = 12;

function pathOf({ points, cutAt }: Line): string {
  if (cutAt === undefined) return roundedPath(points);

  const length = lengthOf(points);
  const before = partOf(points, cutAt / length);
  const after = partOf(points.toReversed(), 1 - (cutAt + CUT) / length);
  return roundedPath(before) + roundedPath(after);
}

function cutOf({ points, cutAt }: Line): string {
  if (cutAt === undefined) return '';

  const length = lengthOf(points);
  return severedPath([pointAlong(points, cutAt / length), pointAlong(points, (cutAt + CUT) / length)]);
}

/** The sessions' wires. Those of one look are one path, so that a line that changes leaves no seam. */
export function Lines({ lines }: { lines: readonly Line[] }) {
  return (
    <Wires>
      {TONES.map((tone) => {
        const path = lines.flatMap((line) => (line.tone === tone ? pathOf(line) : [])).join('');
        return path && <path key={tone} className="session-line" data-tone={tone} d={path} />;
      })}
      {lines.some(({ cutAt }) => cutAt !== undefined) && <path className="cut-path" d={lines.map(cutOf).join('')} />}
    </Wires>
  );
}

/** The writes on the wires, and what stops them. */
export function Marks({ marks }: { marks: readonly Mark[] }) {
  const distinct = new Map(marks.map((mark) => [`${mark.kind} ${mark.at}`, mark]));

  return (
    <Wires>
      {[...distinct].map(([key, { kind, at }]) => (
        <g key={key} className="write-mark" data-kind={kind} transform={`translate(${at})`}>
          <Shape kind={kind} />
        </g>
      ))}
    </Wires>
  );
}

function Shape({ kind }: Pick<Mark, 'kind'>) {
  if (kind === 'bar') return <path d="M-13 0h26" />;
  if (kind === 'unknown')
    return (
      <>
        <circle r={10} />
        <text dy="0.35em">?</text>
      </>
    );
  if (kind !== 'cross') return <rect x={-SQUARE / 2} y={-SQUARE / 2} width={SQUARE} height={SQUARE} rx={3} />;

  return (
    <>
      <circle r={10} />
      <path d="M-4 -4l8 8m0 -8l-8 8" />
    </>
  );
}
