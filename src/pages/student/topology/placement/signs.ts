import type { PublicView } from '../../../../engine/view';
import type { BanView, NodeView } from '../../../../views/placement/placement-view';
import type { PlacementMessages } from './messages';

/** A short statement about a node, with its symbol. */
export interface NodeSign {
  readonly kind: 'barred' | 'locked' | 'promoted' | 'boot' | 'firewall' | 'holding' | 'held';
  readonly text: string;
}

function banText(ban: BanView, { ban: t }: PlacementMessages): string {
  if (ban.kind === 'failure') return t.failure(ban.resource, ban.operation);

  return ban.kind === 'location' ? t.location(ban.resource) : t[ban.kind];
}

export function banSigns({ bans = [] }: NodeView, t: PlacementMessages): NodeSign[] {
  return [...new Set(bans.map((ban) => banText(ban, t)))].map((text) => ({ kind: 'barred', text }));
}

const isPromotedOn = ({ resources }: PublicView, machine: string) =>
  Object.values(resources).some(({ places }) =>
    places.some((place) => place.machine === machine && place.state === 'promoted'),
  );

const rejectsClients = ({ clients }: PublicView, machine: string) =>
  clients.some(({ holders, isRejected }) => isRejected && holders.includes(machine));

/** A figure has no details to turn to, so it states everything that keeps a node from serving. */
export function figureSigns(view: PublicView, node: NodeView, t: PlacementMessages): NodeSign[] {
  const { machine, hold, capacity, startsAtBoot, heldWrites } = node;
  const parts = view.mechanism.placement?.parts ?? [];
  const signs: NodeSign[] = [];

  if (parts.includes('promoted') && isPromotedOn(view, machine)) signs.push({ kind: 'promoted', text: t.promoted });
  if (hold) signs.push({ kind: hold === 'standby' ? 'barred' : 'locked', text: t.hold[hold] });
  if (capacity?.refused) signs.push({ kind: 'barred', text: t.tooSmall });
  if (startsAtBoot === false) signs.push({ kind: 'boot', text: t.notAtBoot });
  if (heldWrites) signs.push({ kind: heldWrites === 'now' ? 'holding' : 'held', text: t.heldWrites[heldWrites] });
  if (parts.includes('bans') && rejectsClients(view, machine)) signs.push({ kind: 'firewall', text: t.firewall });

  return [...signs, ...banSigns(node, t)];
}
