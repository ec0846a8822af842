/**
 * When a tool replaces the whole configuration or a section of it, Pacemaker 3 logs every element in it as modified, with all
 * of its attributes. Such a line shows a change only if the same log had the element with other values before.
 */

import type { Fact, LogFacts } from '../logs/facts';

/** An id cannot change, so a line of a difference that lists it restates the element. */
const RESTATED = /^\+ .*?\[@id='([^']+)'\]: +(?:.*, )?@id=\1(?:,|$)/;
/** The DC names the first element of the difference. A set of properties has nothing but its id to modify. */
const ABORTED_BY = /^(\w+)\.(\S+) 'modify'$/;
/** The DC reacts to a difference within this time. */
const REACTION_MS = 1_500;

type Values = ReadonlyMap<string, string>;

/** The attributes that a line of a difference states, in either of its notations. */
function valuesIn(text: string): Values {
  const notation = text.startsWith('++') ? /\s([\w-]+)="([^"]*)"/g : /(?: |, )@([\w-]+)=(.*?)(?=, @[\w-]+=|$)/g;
  const unescaped = (value: string) =>
    value.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
  return new Map([...text.matchAll(notation)].map(([, name = '', value = '']) => [name, unescaped(value)]));
}

const differ = (before: Values, after: Values) =>
  before.size !== after.size || [...after].some(([name, value]) => before.get(name) !== value);

/** The lines that look like changes, but show no more than that the configuration was replaced. */
export function restatements(facts: LogFacts): Set<Fact<'change' | 'element'>> {
  const found = new Set<Fact<'change' | 'element'>>();
  const known = new Map<string, Values>();
  const restatedAt = new Map<string, number>();
  for (const fact of facts.of('change', 'element')) {
    const { text, time, witness } = fact;
    const [, tag, blamed] = ABORTED_BY.exec(text) ?? [];
    if (blamed !== undefined) {
      const since = time - (restatedAt.get(blamed) ?? Number.NEGATIVE_INFINITY);
      if (tag === 'cluster_property_set' || since <= REACTION_MS) found.add(fact);
      continue;
    }
    if (!text.startsWith('+')) continue;
    const values = valuesIn(text);
    const restated = RESTATED.exec(text)?.[1];
    const id = values.get('id') ?? /\[@id='([^']+)'\]: /.exec(text)?.[1];
    const before = known.get(`${witness} ${id}`);
    // An ordinary modification lists only the attributes that changed.
    if (values.has('id')) known.set(`${witness} ${id}`, values);
    else if (before) known.set(`${witness} ${id}`, new Map([...before, ...values]));
    if (restated === undefined) continue;
    restatedAt.set(restated, time);
    if (!before || !differ(before, values)) found.add(fact);
  }
  return found;
}
