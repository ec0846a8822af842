/** A promise that was kept by fencing a node rests on every device that might have been used for it. */
import { FENCE_FLAW_ADVICE, fenceFlawsOf } from '../../../analysis/diagnosis/fence-methods';
import { findNode } from '../../../analysis/facts/clusters';
import type { Baseline } from '../../../analysis/stress/baseline';
import { joined, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';

/** The nodes that were fenced between the first and the last moment. */
export const fencedIn = ([first, ...later]: readonly [World, ...World[]]): string[] =>
  (later.at(-1)?.history ?? []).flatMap(({ id, kind, facts }) =>
    id >= first.sequence && kind === 'pacemaker.fenced' && facts.action !== 'on' ? facts.node : [],
  );

export async function unsafeFallback({ world }: Baseline, nodes: Iterable<string>): Promise<Translated | null> {
  for (const name of nodes) {
    const found = findNode(world, name);
    const [flaw] = found ? await fenceFlawsOf(world, found.cluster, found.node) : [];
    if (flaw) return joined(flaw.text, FENCE_FLAW_ADVICE.reason);
  }
  return null;
}
