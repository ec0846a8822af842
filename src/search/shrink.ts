/** Reduces a harmful schedule to what it needs, and finds the times at which it works. */
import type { Millis } from '../world/time';
import type { Explorer } from './explorer';
import type { Lead, Window } from './finding';
import type { Harm } from './harm';

const PRECISION_MS = 100;

export const doesHarm = async (explorer: Explorer, lead: Lead, kind: Harm['kind']): Promise<boolean> =>
  (await explorer.try(lead, lead.atMs))?.harms.some((harm) => harm.kind === kind) ?? false;

/** Undefined if even the whole schedule does no such harm when it is played without merging. */
export async function shrink(explorer: Explorer, lead: Lead, kind: Harm['kind']): Promise<Lead | undefined> {
  const { chance, first, second } = lead;
  if (!(await doesHarm(explorer, lead, kind))) return undefined;
  const alone = second ? [first, ...(second.kind === 'repair' ? [] : [second])] : [];
  const shorter = [...alone.map((fault) => ({ chance, first: fault, atMs: 0 })), lead];
  for (const candidate of shorter.flatMap((each) => (chance ? [{ ...each, chance: undefined }, each] : each)))
    if (candidate === lead || (await doesHarm(explorer, candidate, kind))) return candidate;
  return lead;
}

/** The unbroken run of harmful moments around a lead's. Its ends are then narrowed by bisection. */
export async function windowOf(explorer: Explorer, lead: Lead, kind: Harm['kind']): Promise<Window> {
  const { moments, passes } = await explorer.recovery(lead);
  const probes = moments.filter((moment, at) => at === moments.length - 1 || !passes.at(-1)?.includes(moment));
  const isHarmful = (atMs: Millis) => doesHarm(explorer, { ...lead, atMs }, kind);
  const edge = async (outwards: readonly Millis[]) => {
    let inside = lead.atMs;
    for (let outside of outwards) {
      if (await isHarmful(outside)) {
        inside = outside;
        continue;
      }
      while (Math.abs(outside - inside) > PRECISION_MS) {
        const middle = Math.round((inside + outside) / 2);
        if (await isHarmful(middle)) inside = middle;
        else outside = middle;
      }
      return inside;
    }
    return null;
  };
  return {
    fromMs: (await edge(probes.filter((moment) => moment < lead.atMs).reverse())) ?? 0,
    toMs: await edge(probes.filter((moment) => moment > lead.atMs)),
  };
}
