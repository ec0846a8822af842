/** Compares what the resources use of each other with what the constraints guarantee. */

import { startsBefore } from '../facts/ordering';
import { isKeptWith, placeOf } from '../judge/colocations';
import { configurationOf } from '../judge/services';
import type { Baseline } from './baseline';
import { type Use, usesIn } from './uses';

/** `user` needs something of `provider`, and the cluster doesn't know. Both are primitives. */
export interface UnprotectedDependency extends Pick<Use, 'through' | 'what'> {
  readonly user: string;
  readonly provider: string;
  readonly lacks: readonly ('colocation' | 'order')[];
}

export function unprotectedDependencies(baseline: Baseline): UnprotectedDependency[] {
  // One constraint between two services protects all their members.
  const pairOf = ({ user, provider }: Use) =>
    user.service === provider.service
      ? `${user.primitive.id} ${provider.primitive.id}`
      : `${user.service.id} ${provider.service.id}`;
  const told = new Set<string>();
  return usesIn(baseline).flatMap((use) => {
    const { user, provider, through, what } = use;
    const lacks = gapsOf(use);
    if (lacks.length === 0 || told.has(`${pairOf(use)} ${lacks}`)) return [];
    for (const gaps of [lacks, ...lacks]) told.add(`${pairOf(use)} ${gaps}`);
    return { user: user.primitive.id, provider: provider.primitive.id, through, what, lacks };
  });
}

function gapsOf({ user, provider, through, isNeededToStart }: Use): ('colocation' | 'order')[] {
  const cib = user.machine.pacemaker?.cib;
  if (!cib) return [];
  const { colocations } = configurationOf(cib);
  // Only a device needs the promoted instance. The other things are there in every role.
  const needed = through === 'device' ? placeOf(provider.service) : provider.service.id;
  const isOrdered = startsBefore(cib, provider.primitive.id, user.primitive.id);
  // An interleaved instance doesn't start on a node that lacks the instance it is ordered after.
  const isPaired =
    isOrdered && user.service.kind !== 'single' && user.service.isInterleaved && provider.service.kind === 'clone';
  const isTogether =
    isPaired ||
    user.service.id === provider.service.id ||
    isKeptWith(colocations, placeOf(user.service), needed) ||
    isKeptWith(colocations, user.service.id, needed);
  return [...(isTogether ? [] : ['colocation' as const]), ...(isOrdered || !isNeededToStart ? [] : ['order' as const])];
}
