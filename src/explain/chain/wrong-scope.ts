/** Pacemaker stores any name in any set of options, so the right setting in the wrong set is accepted and does nothing. */
import type { Effect, Fact } from '../../lab/effects';
import type { Translated } from '../../text/translated';
import { NOTES } from '../card/notes';
import { assignmentsIn } from '../edits/tokens';
import { effectsOf, historyOf, isInEffect } from './history';
import type { Inquiry } from './inquiry';
import type { Origin } from './origin';

/** By the start of a fact's key. A default has the same reader as the values that override it. */
const SCOPES = [
  { prefix: 'default op ', reader: 'operation', name: { ko: '작업 기본값', en: 'an operation default' } },
  { prefix: 'op ', reader: 'operation', name: { ko: '작업 옵션', en: 'an option of an operation' } },
  { prefix: 'default ', reader: 'resource', name: { ko: '리소스 기본값', en: 'a resource default' } },
  { prefix: 'meta ', reader: 'resource', name: { ko: '메타 속성', en: 'a meta attribute' } },
  { prefix: 'parameter ', reader: 'agent', name: { ko: '파라미터', en: 'a parameter' } },
  { prefix: 'property ', reader: 'cluster', name: { ko: '클러스터 속성', en: 'a cluster property' } },
] as const;

const scopeOf = ({ key }: Fact) => SCOPES.find(({ prefix }) => key.startsWith(prefix));

const optionOf = ({ key }: Fact) => key.split(' ').at(-1);

function isInOtherScope(made: Effect, wanted: Effect): boolean {
  const scope = scopeOf(made);
  if (!scope || scope.reader === scopeOf(wanted)?.reader) return false;

  const isForSame = made.subject === wanted.subject || made.subject === 'cluster' || wanted.subject === 'cluster';
  // An agent may have a parameter of its own by that name, such as `timeout`.
  const isMeant = made.now === wanted.now || (scope.reader !== 'agent' && made.now !== false);
  return isForSame && optionOf(made) === optionOf(wanted) && isMeant;
}

/** The line that wrote the very option that the cure sets, but in another scope. */
export function wrongScope({ model, work, world }: Inquiry, wanted: Effect): Origin | undefined {
  if (!scopeOf(wanted) || !wanted.now) return undefined;

  const lastChange = historyOf(work).changesOf(wanted).at(-1)?.played;
  for (const played of model.attempts.toReversed()) {
    if (played === lastChange) break;

    const setting = assignmentsIn(played.line.command).find(({ name }) => name === optionOf(wanted));
    const strays = effectsOf(played).filter((each) => isInOtherScope(each, wanted) && isInEffect(each, world));
    if (setting && strays.length > 0 && !model.vouchesFor(played.line))
      return { kind: 'scope', played, strays, thing: setting.text, isMistake: true };
  }
  return undefined;
}

export function scopeNote({ strays = [] }: Origin, wanted: Effect): Translated | undefined {
  // A default also shows in each resource that inherits it.
  const made = strays.find(({ subject }) => subject === 'cluster') ?? strays[0];
  const given = made && scopeOf(made);
  const right = scopeOf(wanted);

  return given && right && NOTES.wrongScope(given.name, right.name);
}
