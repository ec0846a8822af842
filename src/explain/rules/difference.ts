import { type Primitive, primitivesIn } from '../../analysis/facts/primitives';
import type { Effect } from '../../lab/effects';
import { clustersByName } from '../../lab/effects/cibs';
import { nameIn, resourceIn } from '../../lab/effects/fact';
import type { Value } from '../../lab/grading/state/entries';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import type { Mistake } from './rule';

/** A fact that the cure changes, as rules match it. What is absent is the empty text. */
export interface Difference extends Effect {
  /** The student's value and the cure's: the running ones, or the saved ones if only those differ. */
  readonly has: string;
  readonly wants: string;
  /** The key's second word. */
  readonly name: string;
  /** The resource that the fact belongs to or places, and its agent. */
  readonly resource: string;
  readonly agent: string;
}

export const cibsOf = (world: World): Element[] => [...clustersByName(world).values()].map(({ cib }) => cib);

export const resourcesOf = (world: World): Primitive[] => cibsOf(world).flatMap(primitivesIn);

/** The resource of a location constraint's key. */
export const placedBy = (key: string): string | undefined =>
  /^constraint (?:location |other location .*?\brsc=)(\S+)/.exec(key)?.[1];

const textOf = (value: Value | undefined) => (value ? String(value) : '');

function differenceOf(effect: Effect, { world, cured }: Mistake): Difference {
  const time = effect.now === effect.was.now ? 'boot' : 'now';
  const resource = resourceIn(effect.subject) ?? placedBy(effect.key) ?? '';

  return {
    ...effect,
    has: textOf(effect.was[time]),
    wants: textOf(effect[time]),
    name: nameIn(effect.key),
    resource,
    agent: [world, cured].flatMap(resourcesOf).find(({ id }) => id === resource)?.type ?? '',
  };
}

/** The settings of a resource that is missing, or has to go, are no mistakes of their own. Nor is what daemons do after a change. */
export function differencesIn(mistake: Mistake): Difference[] {
  const { wanted } = mistake;
  const replaced = wanted.filter(({ key }) => key === 'agent').map(({ subject }) => subject);

  return wanted
    .filter(({ subject, key }) => key === 'agent' || !replaced.includes(subject))
    .filter(({ isAutomatic }) => !isAutomatic || wanted[0]?.isAutomatic)
    .map((effect) => differenceOf(effect, mistake));
}
