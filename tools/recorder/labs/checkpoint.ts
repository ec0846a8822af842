/** A probe can hang, for example on a share whose server is gone. */
export const PROBE_LIMIT_SECONDS = 300;

/** What is seen at one moment of a lab, on the real nodes or the simulated ones. */
export interface Checkpoint {
  /** The steps that have failed since the previous checkpoint. */
  readonly failed: readonly string[];
  /** How often each node has been fenced since the first checkpoint. Early recordings lack it. */
  readonly fencings?: Readonly<Record<string, number>>;
  /** For each node `off`, `frozen`, `up` or `rebooted`, followed by the lines that the probe printed. */
  readonly nodes: Readonly<Record<string, readonly string[]>>;
}

/** The lines of an output, without its layout. */
export const outputLines = (text: string): string[] =>
  text.split('\n').flatMap(
    (line) =>
      line
        .replace(/\s+/g, ' ')
        .replace(/^ ?\* /, '')
        .trim() || [],
  );

const countLines = ({ fencings = {} }: Checkpoint): string[] =>
  Object.entries(fencings).map(([node, count]) => `${node}: fenced ${count === 1 ? 'once' : `${count} times`}`);

/** All that a checkpoint shows, each line beginning with its node or with `failed`. */
export const checkpointLines = (checkpoint: Checkpoint): string[] => [
  ...checkpoint.failed.map((step) => `failed: ${step}`),
  ...countLines(checkpoint),
  ...Object.entries(checkpoint.nodes).flatMap(([node, lines]) => lines.map((line) => `${node}: ${line}`)),
];

/** Lists what only one side shows. Failed steps are only counted, since stand-ins change their text. */
export function differences(real: Checkpoint, simulated: Checkpoint): string[] {
  const only = (side: string, one: Checkpoint, other: Checkpoint) => [
    ...(one.failed.length > other.failed.length ? one.failed.map((step) => `${side} failed: ${step}`) : []),
    ...(real.fencings ? countLines(one) : []).flatMap((line) =>
      countLines(other).includes(line) ? [] : `${side} ${line}`,
    ),
    ...Object.entries(one.nodes).flatMap(([node, lines]) => {
      const unmatched = [...(other.nodes[node] ?? [])];
      return lines.flatMap((line) => {
        const at = unmatched.indexOf(line);
        if (at < 0) return `${side} ${node}: ${line}`;
        unmatched.splice(at, 1);
        return [];
      });
    }),
  ];
  return [...only('real', real, simulated), ...only('simulated', simulated, real)];
}
