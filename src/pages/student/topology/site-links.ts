/** The connections between sites. Each stands for all the links between their machines. */
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { siteName } from '../../shared/state/cluster';
import { isPulled, type Link, linkBetween } from './links';
import type { Section } from './scene/equipment';

const machinesOf = ({ equipment }: Section) => equipment.flatMap(({ machine }) => machine ?? []);

function nameOf({ equipment: [first] }: Section): string {
  return first?.site ? siteName(first.site) : (first?.key ?? '');
}

/** A cluster, or an arbitrator. */
export const isSite = ({ kind, equipment }: Section): boolean =>
  kind === 'cluster' || equipment.every(({ machine }) => machine?.roles?.includes('arbitrator'));

/** Booth's packets can be blocked while all others pass. */
function isBoothCut({ mechanism }: PublicView, a: Section, b: Section): boolean {
  const members = mechanism.voting?.booth?.members ?? [];
  const memberIn = (section: Section) =>
    members.find(({ machine }) => section.equipment.some(({ key }) => key === machine));

  const first = memberIn(a);
  const second = memberIn(b);
  return first !== undefined && second !== undefined && !first.peers.includes(second.machine);
}

function stateOf(links: readonly Link[]): Link['state'] {
  const states = new Set(links.map(({ state }) => state));
  if (states.has('up')) return states.has('poor') || states.has('cut') ? 'poor' : 'up';
  if (states.has('poor')) return 'poor';
  return states.has('cut') ? 'cut' : 'idle';
}

export function linkBetweenSites(view: PublicView, a: Section, b: Section): Link {
  const parts = machinesOf(a).flatMap((from) =>
    machinesOf(b).map((to): Link => {
      const link = linkBetween(view, from, to);
      const isDead = entryOf(view.networks, link.network ?? '')?.active === false;
      return isDead || isPulled(link, from, to) ? { ...link, state: 'cut' } : link;
    }),
  );

  return {
    network: parts[0]?.network,
    from: nameOf(a),
    to: nameOf(b),
    state: isBoothCut(view, a, b) ? 'cut' : stateOf(parts),
    repairs: [...new Set(parts.flatMap(({ repairs }) => repairs))],
    parts,
  };
}
