/** The options of Pacemaker 1.1 that an upgrade changes, as observed by `tools/probes/renamed-options.py`. */

import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import observed from './renamed-options.probed.json';

interface Outcome {
  /** The messages, in which `{pair}`, `{set}` and `{resource}` stand for ids. */
  readonly says: readonly string[];
  /** The pair's changed attributes. Without them, the pair is removed. */
  readonly becomes?: Readonly<Record<string, string>>;
  /** The section of defaults to which the pair moves. */
  readonly section?: string;
}

/** By the kind of set, then by `NAME=VALUE` or `NAME`. */
const OUTCOMES: Readonly<Record<string, Readonly<Record<string, Outcome>>>> = observed;

/** What the upgrade does to a pair of a set, if anything. */
export function upgradeOutcome(set: Element, pair: Element): Outcome | undefined {
  const { name = '', value = '' } = pair.attributes;
  const outcomes = entryOf(OUTCOMES, set.name);
  return entryOf(outcomes, `${name}=${value}`) ?? entryOf(outcomes, name);
}
