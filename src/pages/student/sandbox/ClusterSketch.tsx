import type { ClusterId } from '../../../lab/worlds/practice-clusters';

type Point = readonly [x: number, y: number];

interface Sketch {
  /** The first one runs the service. */
  readonly nodes: readonly Point[];
  /** An SVG path. */
  readonly links: string;
  readonly disks?: readonly Point[];
  /** A quorum device or an arbitrator. */
  readonly voter?: Point;
}

// biome-ignore format: a table
const SKETCHES: Record<ClusterId, Sketch> = {
  pair: { nodes: [[22, 36], [66, 36]], links: 'M22 36H66' },
  trio: { nodes: [[22, 21], [66, 21], [44, 52]], links: 'M22 21H66L44 52Z' },
  qdevice: { nodes: [[22, 21], [66, 21]], links: 'M22 21H66L44 54Z', voter: [44, 54] },
  san: { nodes: [[17, 20], [44, 20], [71, 20]], links: 'M17 20V38H71V20M44 20V52', disks: [[44, 54]] },
  drbd: { nodes: [[22, 20], [66, 20]], links: 'M22 20H66V52H22Z', disks: [[22, 52], [66, 52]] },
  sites: { nodes: [[17, 22], [17, 50], [71, 22], [71, 50]], links: 'M17 22V50M71 22V50M17 36H71', voter: [44, 36] },
};

/** A thumbnail of a practice cluster. */
export function ClusterSketch({ id }: { id: ClusterId }) {
  const { nodes, links, disks = [], voter } = SKETCHES[id];
  return (
    <svg className="cluster-sketch" viewBox="0 0 88 72" aria-hidden="true">
      <path d={links} className="sketch-link" />
      {nodes.map(([x, y], index) => (
        <g key={`${x} ${y}`} transform={`translate(${x} ${y})`}>
          <rect x="-11" y="-9" width="22" height="18" rx="4" />
          {index === 0 && <rect x="-6" y="-3" width="12" height="6" rx="2" className="sketch-service" />}
        </g>
      ))}
      {disks.map(([x, y]) => (
        <path key={x} d={`M${x - 9} ${y - 5}a9 3 0 0 1 18 0v10a9 3 0 0 1-18 0zm0 0a9 3 0 0 0 18 0`} />
      ))}
      {voter && <circle cx={voter[0]} cy={voter[1]} r="7" />}
    </svg>
  );
}
