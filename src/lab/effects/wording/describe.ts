import { asTranslated, inBoth, type Translated } from '../../../text/translated';
import { type Effect, type Fact, isOfCluster, resourceIn } from '../fact';
import { isWarning } from '../principal';
import { editStatement } from './edit';
import { withLifetime } from './lifetime';
import { shortened } from './statement';

/** One effect, on all the machines that it is the same on. */
export interface Clause {
  readonly place: Translated;
  readonly text: Translated;
  readonly isWarning: boolean;
}

export function placeOf(facts: readonly [Fact, ...Fact[]]): Translated {
  const [{ subject, cluster }] = facts;
  if (!isOfCluster(subject)) return asTranslated([...new Set(facts.map((fact) => fact.subject))].join(', '));

  return cluster ? { en: `Cluster ${cluster}`, ko: `${cluster} 클러스터` } : { en: 'Cluster', ko: '클러스터' };
}

const textOf = (effect: Effect, resource = resourceIn(effect.subject) ?? '', show = shortened) =>
  /^file .* content$/.test(effect.key) ? editStatement(effect) : withLifetime(effect, resource, effect.was, show);

const sentence = (place: Translated, text: Translated) =>
  inBoth((language) => `${place[language]}: ${text[language]}.`);

export function clausesOf(effects: readonly Effect[], show = shortened): Clause[] {
  // The members of a group inherit its meta attributes, which is one change.
  const likeness = (effect: Effect) =>
    `${effect.cluster} ${textOf(effect, effect.key.startsWith('meta ') ? '' : undefined).en}`;

  return [...Map.groupBy(effects, likeness).values()].map((alike) => {
    const resources = new Set(alike.flatMap(({ subject }) => resourceIn(subject) ?? []));
    return {
      place: placeOf(alike),
      text: textOf(alike[0], [...resources].join(', '), show),
      isWarning: isWarning(alike[0]),
    };
  });
}

/** Sentences such as "node2: 2224/tcp is open until the next reload or reboot." */
export const describeEffects = (effects: readonly Effect[]): Translated[] =>
  clausesOf(effects).map(({ place, text }) => sentence(place, text));
