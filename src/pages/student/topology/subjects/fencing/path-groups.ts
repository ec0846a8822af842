import type { FencedNode, FencePath, HopKind } from '../../../../../views/stage/fencing/path-view';

export const PATH_GLYPHS = { good: 'check', bad: 'cross', warn: 'warning', plain: 'dash' } as const;

export interface TargetedPath extends FencePath {
  /** The machine that it should fence. */
  readonly target: string;
}

/** Paths of one level that pass the same kinds of hops and end alike. */
export interface PathGroup {
  readonly key: string;
  readonly paths: readonly TargetedPath[];
}

export const hopOf = ({ hops }: FencePath, kind: HopKind) => hops.find((hop) => hop.kind === kind);

export const deviceOf = (path: FencePath): string | undefined =>
  hopOf(path, 'device')?.code ?? hopOf(path, 'watchdog')?.kind;

/** The worst result of some paths. `plain`: not all of them are known to lead to their machine. */
export function toneOf(paths: readonly FencePath[]): keyof typeof PATH_GLYPHS {
  const worst = (['bad', 'warn'] as const).find((tone) => paths.some(({ problem }) => problem?.tone === tone));
  return worst ?? (paths.every(({ isTried, hops }) => isTried && !hops.at(-1)?.isIdle) ? 'good' : 'plain');
}

export function pathGroupsOf(nodes: readonly FencedNode[]): PathGroup[] {
  const paths = nodes.flatMap(({ machine, paths }) => paths.map((path) => ({ ...path, target: machine })));
  const keyOf = (path: TargetedPath) => {
    const { caption, hops, problem, activity, target } = path;
    // A node's second PDU is another path, however much it is like the first.
    const siblings = paths.filter((each) => each.target === target && each.caption === caption);
    const position = [...new Set(siblings.map(deviceOf))].indexOf(deviceOf(path));
    const settings = hopOf(path, 'device')?.text;
    return JSON.stringify([
      caption,
      position,
      settings,
      hops.map(({ kind }) => kind),
      toneOf([path]),
      problem?.hop,
      activity?.state,
    ]);
  };
  return [...Map.groupBy(paths, keyOf)]
    .map(([key, alike]) => ({ key, paths: alike }))
    .sort((a, b) => (a.paths[0]?.caption ?? '').localeCompare(b.paths[0]?.caption ?? ''));
}

function urgencyOf({ activity, problem }: FencePath): number {
  if (activity?.state === 'running' || activity?.state === 'delayed') return 4;
  if (problem?.tone === 'bad') return 3;
  return activity ? 2 : Number(problem !== undefined);
}

/** The path that is drawn hop by hop: among those that were chosen, the one in use or else the most broken. */
export function openPathOf(
  groups: readonly PathGroup[],
  choice: { key?: string; target?: string },
): TargetedPath | undefined {
  const paths = groups.find(({ key }) => key === choice.key)?.paths ?? groups.flatMap((group) => group.paths);
  const own = paths.filter(({ target }) => target === choice.target);
  return (own.length > 0 ? own : paths).toSorted((a, b) => urgencyOf(b) - urgencyOf(a))[0];
}
