import { type CelValue, isCelList } from '@bufbuild/cel';
import { entryOf } from '../../kernel/records';
import { type Formula, type Predicate, PredicateError } from '../expressions/predicate';
import { EXPRESSIONS } from '../format/mistakes';

const normalize = (text: string) => text.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
const asSet = (text: string) => [...new Set(normalize(text).split(/[ ,]+/))].filter(Boolean).sort().join(' ');

/** A predicate that holds if the student's latest answer equals the formula's current value. */
export function answerPredicate(goal: string, formula: Formula): Predicate {
  return (view, world) => {
    const expected = formula.evaluate(view, world);
    if ((isCelList(expected) ? [...expected] : [expected]).some((each) => typeof each === 'object')) {
      throw new PredicateError(EXPRESSIONS.notAnswer(formula.source));
    }
    const given = entryOf(world.lab?.answers, goal);
    return typeof given === 'string' && given !== '' && matches(given, expected);
  };
}

/** Ignores case, spacing, list order and number formatting. */
function matches(given: string, expected: CelValue): boolean {
  if (isCelList(expected))
    return expected.size === 0
      ? /^(none|없음|-)$/.test(normalize(given))
      : asSet(given) === asSet([...expected].join(' '));
  if (typeof expected === 'boolean')
    return (expected ? /^(true|yes|y|예|네)$/ : /^(false|no|n|아니요|아니오)$/).test(normalize(given));
  if (typeof expected === 'string') return normalize(given) === normalize(expected);
  return Number(normalize(given).replace(/,(?=\d{3}\b)/g, '')) === Number(expected);
}
