import { compileFormula, holds, PredicateError, plainValue } from '../../../lab/expressions/predicate';
import { viewOf } from '../../../lab/facts/view';
import type { Check, HintLadder, Lab } from '../../../lab/format/model';
import { MistakeError } from '../../../lab/format/problem';
import type { Translated } from '../../../lab/format/schema';
import { filled } from '../../../lab/format/variables';
import { judge, passes, probing, runProbe, type Verdict } from '../../../lab/grading/goals';
import type { TurnBudget } from '../../../lab/grading/sandbox';
import type { World } from '../../../world/world';

export type Value = { readonly value: unknown } | { readonly error: Translated };

/** What a check or a hint's condition says now. */
export interface Outcome {
  readonly source: string;
  readonly holds: boolean;
  /** A probe's output, the right answer, the facts that a failing condition asks for, or why there are none. */
  readonly seen: Translated;
}

export interface GoalTest extends Pick<Verdict, 'verdict' | 'reason'> {
  readonly id: string;
  readonly text: Translated;
  readonly checks: readonly Outcome[];
  /** `given`: a student who asked now would get this one. */
  readonly hints: readonly (Omit<HintLadder, 'when'> & { readonly when: Outcome | null; readonly given: boolean })[];
}

export interface Test {
  readonly goals: readonly GoalTest[];
  readonly value: Value | null;
}

const SEEN_MAX = 400;
const asItIs = (text: string): Translated => ({ ko: text.slice(0, SEEN_MAX), en: text.slice(0, SEEN_MAX) });

export function evaluate(expression: string, world: World): Value {
  try {
    return { value: plainValue(compileFormula(expression).evaluate(viewOf(world), world)) };
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    const { message, cure } = error.mistake;
    return { error: { ko: `${message.ko} ${cure.ko}`, en: `${message.en} ${cure.en}` } };
  }
}

/** Grading stops at a goal's first check that fails, and at the first hint that fits. Here all are asked. */
export async function testGoals(lab: Lab, world: World): Promise<GoalTest[]> {
  const verdicts = await judge(lab, world);
  const allowance = probing();
  const written = (...path: (string | number)[]) => filled(String(lab.source.valueAt(path) ?? ''), lab.values);
  const ladders = lab.hints.map(({ when, ...ladder }, at) => ({
    ...ladder,
    when: when && outcomeOf(written('hints', at, 'when'), holds(when, viewOf(world), world), world),
  }));
  const tests: GoalTest[] = [];
  for (const [at, { id, text, checks }] of lab.goals.entries()) {
    const { verdict, reason } = verdicts[at] as Verdict;
    const outcomes: Outcome[] = [];
    for (const [index, check] of checks.entries()) {
      const source = ['holds', 'answer'].map((key) => written('goals', at, 'checks', index, key)).join('');
      const passed = await passes(check, world, allowance);
      outcomes.push(
        check.probe
          ? { holds: passed, ...(await probed(check.probe, world, allowance)) }
          : outcomeOf(source, passed, world),
      );
    }
    const own = ladders.filter(({ goal }) => goal === id);
    const first = verdict === 'met' ? undefined : own.find(({ when }) => when?.holds ?? true);
    tests.push({
      id,
      text,
      verdict,
      reason,
      checks: outcomes,
      hints: own.map((each) => ({ ...each, given: each === first })),
    });
  }
  return tests;
}

function outcomeOf(source: string, passed: boolean, world: World): Outcome {
  const result = evaluate(source, world);
  if ('error' in result) return { source, holds: passed, seen: result.error };
  const lines =
    typeof result.value !== 'boolean' ? [JSON.stringify(result.value)] : passed ? [] : factsIn(source, world);
  return { source, holds: passed, seen: asItIs(lines.join('\n')) };
}

function factsIn(source: string, world: World): string[] {
  return [...new Set(source.match(/\b(?:machines|networks)(?:\.\w+\b(?!\()|\['[^']*'\])+/g))].flatMap((fact) => {
    const result = evaluate(fact, world);
    return 'value' in result ? `${fact} = ${JSON.stringify(result.value).replace(/^(.{120}).+/, '$1…')}` : [];
  });
}

async function probed(
  probe: NonNullable<Check['probe']>,
  world: World,
  allowance: TurnBudget,
): Promise<Omit<Outcome, 'holds'>> {
  const source = `${probe.machine}# ${probe.run}`;
  try {
    const result = await runProbe(probe, world, allowance);
    if (!result) return { source, seen: { ko: '머신이 켜져 있지 않습니다.', en: "The machine doesn't run." } };
    return { source, seen: asItIs(`$? = ${result.status}\n${result.stdout}${result.stderr}`) };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { source, seen: error.mistake.message };
  }
}
