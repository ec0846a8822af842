/** What is seen at one moment of a lab, on the real nodes or the simulated ones. */
export interface Checkpoint {
  /** The steps that have failed since the previous checkpoint. */
  readonly failed: readonly string[];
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

/** Lists what only one side shows. Failed steps are only counted, since stand-ins change their text. */
export function differences(real: Checkpoint, simulated: Checkpoint): string[] {
  const only = (side: string, one: Checkpoint, other: Checkpoint) => [
    ...(one.failed.length > other.failed.length ? one.failed.map((step) => `${side} failed: ${step}`) : []),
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
