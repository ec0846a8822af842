import { type CelValue, isCelList } from '@bufbuild/cel';
import { type Formula, type Predicate, PredicateError } from '../expressions/predicate';
import { EXPRESSIONS } from '../format/mistakes';

const plain = (text: string) => text.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
const asSet = (text: string) => [...new Set(plain(text).split(/[ ,]+/))].filter(Boolean).sort().join(' ');

/** Whether the student's latest answer to a goal is what the formula computes now. */
export function answered(goal: string, formula: Formula): Predicate {
  return (view, world) => {
    const right = formula.evaluate(view, world);
    if ((isCelList(right) ? [...right] : [right]).some((each) => typeof each === 'object')) {
      throw new PredicateError(EXPRESSIONS.notAnswer(formula.source));
    }
    const given = world.lab?.answers?.[goal];
    return typeof given === 'string' && given !== '' && says(given, right);
  };
}

/** Case, spacing, the order of a list and the spelling of a number are no part of an answer. */
function says(given: string, right: CelValue): boolean {
  if (isCelList(right))
    return right.size === 0 ? /^(none|없음|-)$/.test(plain(given)) : asSet(given) === asSet([...right].join(' '));
  if (typeof right === 'boolean')
    return (right ? /^(true|yes|y|예|네)$/ : /^(false|no|n|아니요|아니오)$/).test(plain(given));
  if (typeof right === 'string') return plain(given) === plain(right);
  return Number(plain(given).replace(/,(?=\d{3}\b)/g, '')) === Number(right);
}
