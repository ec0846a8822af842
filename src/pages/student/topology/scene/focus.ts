import type { Focus } from '../../../../course/focus';
import type { PublicView } from '../../../../engine/view';
import { breaksOn } from './breaks';
import type { Equipment, Section } from './equipment';
import { networksOf } from './networks';
import { type Side, sidesOf } from './sides';

const WITH_SERVICES: readonly Focus[] = ['ticket', 'beliefs', 'watchdog'];
const WITH_LINKS: readonly Focus[] = ['beliefs', 'race', 'witness', 'watchdog'];
const WITH_VOTES: readonly Focus[] = ['majority', 'witness'];
/** These are about two nodes that act against each other, so each has its colour from the start. */
const WITH_RIVALS: readonly Focus[] = ['beliefs', 'race'];

const hasService = ({ resources }: PublicView) => Object.values(resources).some(({ isFenceDevice }) => !isFenceDevice);

function partsIn({ resources }: PublicView, { equipment }: Section, focus: Focus): Equipment[] {
  const parts = equipment.filter(({ kind, site }) => site || (kind === 'witness' && focus === 'witness'));
  if (focus !== 'members') return parts;

  // A stopped group has no node, so its empty blocks stand on the first.
  const home = Object.values(resources).find(({ kind }) => kind === 'group')?.places[0]?.machine;
  return parts.filter(({ key }, at) => (home ? key === home : at === 0));
}

/** What to change in a scene, so that nothing is left that doesn't help to show one mechanism. */
export function changesForFocus(view: PublicView, whole: readonly Section[], focus: Focus) {
  // The customers' lines and their orders already tell who serves.
  if (focus === 'orders') return { focus, hasServices: false };

  if (focus === 'sites') return { focus, clients: [], hasVotes: false };

  const sections = whole.flatMap((section) => {
    const equipment = partsIn(view, section, focus);
    return equipment.length > 0 ? { ...section, equipment } : [];
  });
  const nodes = sections.flatMap(({ equipment }) => equipment).filter(({ site }) => site);
  const rivals = nodes.map(({ key }, at): [string, Side] => [key, at === 0 ? 'a' : 'b']);
  const networks = focus === 'majority' ? networksOf(view).needed.slice(0, 1) : [];
  // A priority belongs to a service, and a promotion needs quorum.
  const parts = view.mechanism.placement?.parts ?? [];

  return {
    focus,
    sections,
    sides: WITH_RIVALS.includes(focus) ? new Map(rivals) : sidesOf(view, sections, []),
    clients: [],
    stores: [],
    networks: new Map(networks.map((name) => [name, breaksOn(view, name, nodes)])),
    hasLinks: WITH_LINKS.includes(focus),
    hasCords: false,
    hasTitles: false,
    hasServices:
      WITH_SERVICES.includes(focus) || (focus === 'majority' && hasService(view)) || parts.includes('priority'),
    hasVotes: WITH_VOTES.includes(focus) || parts.includes('promoted'),
  };
}
