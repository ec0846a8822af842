/** Where a network's lost packets can be drawn as one broken cable. */
import type { PublicView } from '../../../../engine/view';
import { affects, isDropping, linkBetween } from '../links';
import type { Equipment } from './equipment';

export interface Breaks {
  /** Machines that reach no other: their own cable is broken. */
  readonly isolated: readonly string[];
  /** Machines before which the trunk is broken, since nothing passes that point. */
  readonly before: readonly string[];
  /** The pairs that are cut off from each other although the drawn cables join them. */
  readonly pairs: readonly (readonly [string, string])[];
}

/** A packet filter cuts nothing between machines that have nothing to say to each other. */
function areTalking(a: Equipment, b: Equipment, network: string): boolean {
  if (a.remote || b.remote) return false;
  if (a.site && a.site === b.site) return [a, b].some(({ machine }) => machine?.rings?.includes(network));

  const roles = b.machine?.roles ?? [];
  return Boolean(a.site) && !b.site && network !== 'default' && (roles.includes('qnetd') || roles.includes('target'));
}

function isCut(view: PublicView, network: string, a: Equipment, b: Equipment): boolean {
  if (!a.machine || !b.machine) return false;
  if (areTalking(a, b, network) || areTalking(b, a, network))
    return linkBetween(view, a.machine, b.machine, network).state === 'cut';

  return view.faults.some((fault) => isDropping(fault) && affects(fault, network, a.key, b.key));
}

export function breaksOn(view: PublicView, network: string, equipment: readonly Equipment[]): Breaks {
  const cabled = equipment.filter(({ machine }) => machine?.nics.some((nic) => nic.network === network));
  if (cabled.length < 2 || view.faults.length + view.blocks.length === 0)
    return { isolated: [], before: [], pairs: [] };

  const areApart = (side: readonly Equipment[], others: readonly Equipment[]) =>
    side.every((a) => others.every((b) => a === b || isCut(view, network, a, b)));

  // At either end of the trunk, breaking the trunk says the same and is easier to see.
  const isolated = cabled.slice(1, -1).filter((each) => areApart([each], cabled));
  const rest = cabled.filter((each) => !isolated.includes(each));
  const before = rest.filter((_, at) => at > 0 && areApart(rest.slice(0, at), rest.slice(at)));

  const pairs = rest.flatMap((a, at) => {
    const later = rest.slice(at + 1);
    const end = later.findIndex((each) => before.includes(each));
    const joined = end < 0 ? later : later.slice(0, end);
    return joined.filter((b) => isCut(view, network, a, b)).map((b) => [a.key, b.key] as const);
  });
  return { isolated: isolated.map(({ key }) => key), before: before.map(({ key }) => key), pairs };
}
