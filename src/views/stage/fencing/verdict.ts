/** Makes one verdict of the two ways in which fencing is tried: as a whole by the cluster's fencer, and path by path. */
import type { Issue, Requirement } from '../../../analysis/health/state';
import type { Diagram } from '../diagram';
import { withIdleMachine } from './levels';
import type { FencingMessages } from './messages';
import type { FencedNode, FencePath } from './path-view';

const isBroken = ({ problem }: FencePath) => problem?.tone === 'bad';

const isUnsafe = ({ problem }: FencePath) => problem?.endangersData === true;

const seemsToFence = (path: FencePath) =>
  path.isTried && !isBroken(path) && !path.hops.some(({ kind, isIdle }) => kind === 'machine' && isIdle);

/** A false success ends a fencing, so it explains why the sound paths didn't help. */
function explainsFailure({ paths }: FencedNode): boolean {
  const broken = paths.filter(isBroken);
  return broken.some(({ problem }) => problem?.isSilent) || (broken.length > 0 && !paths.some(seemsToFence));
}

/** What the paths add to the cluster's health. */
export const pathRequirements = ({ fencing }: Diagram): Requirement[] =>
  fencing?.nodes.flatMap(({ machine: node, paths }): Requirement[] => [
    [!paths.some(isUnsafe), { kind: 'fence-gap', node }],
    [!paths.some(isBroken), { kind: 'fence-path', node }],
  ]) ?? [];

/** Why the first of those requirements is missed. */
export function pathCause({ fencing }: Diagram): string | undefined {
  const paths = fencing?.nodes.flatMap((node) => node.paths) ?? [];
  return (paths.find(isUnsafe) ?? paths.find(isBroken))?.problem?.text;
}

export const unfenceableIn = (issues: readonly Issue[]): string[] =>
  issues.flatMap(({ kind, node }) => (kind === 'unfenceable' && node) || []);

/** What the cluster's health adds to the paths: none may seem to fence a node that the fencer has failed to fence. */
export function withFailedFencings(diagram: Diagram, unfenceable: readonly string[], t: FencingMessages): Diagram {
  const { fencing } = diagram;
  if (!fencing || unfenceable.length === 0) return diagram;

  const failed = fencing.nodes.filter(({ machine }) => unfenceable.includes(machine));
  const unexplained = failed.filter((node) => !explainsFailure(node));
  const nodes = fencing.nodes.map((node) => {
    if (!failed.includes(node)) return node;
    const untick = (path: FencePath) =>
      unexplained.includes(node) && !isBroken(path) ? { ...path, isTried: false } : withIdleMachine(path);
    return { ...node, paths: node.paths.map(untick) };
  });
  const text = t.notes.unexplained(unexplained.map(({ machine }) => machine).join(', '));
  // The paths that are still being tried may yet explain it.
  const isNoted = unexplained.length > 0 && !fencing.isChecking;
  const notes = isNoted ? [{ id: 'unexplained', tone: 'bad', text } as const, ...fencing.notes] : fencing.notes;
  return { ...diagram, fencing: { ...fencing, nodes, notes } };
}
