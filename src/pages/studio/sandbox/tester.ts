import { stringify } from 'yaml';
import { worldFacts } from '../../../analysis/facts/world-facts';
import { compileFormula, holds, PredicateError, plainValue } from '../../../lab/expressions/predicate';
import type { Check, HintLadder, Lab } from '../../../lab/format/model';
import { failureOf, probeBudget, runProbe } from '../../../lab/grading/checks';
import { grade, type Verdict } from '../../../lab/grading/goals';
import { seenByCommand } from '../../../lab/grading/quoted-command';
import type { TurnBudget } from '../../../simulation/scripts/sandbox';
import { MistakeError } from '../../../text/mistake';
import { asTranslated, joined, type Translated } from '../../../text/translated';
import type { World } from '../../../world/world';

export type Value = { readonly value: unknown } | { readonly error: Translated };

/** The current result of a check or of a hint's condition. */
export interface Outcome {
  readonly source: string;
  readonly holds: boolean;
  /**
   * Evidence for the author: a probe's output, the expected answer, the facts behind a failed condition, or an error.
   */
  readonly evidence: Translated;
}

export interface GoalTest extends Pick<Verdict, 'verdict' | 'reason'> {
  readonly id: string;
  readonly text: Translated;
  readonly checks: readonly Outcome[];
  /** `given` marks the hint that a student would get now. */
  readonly hints: readonly (Omit<HintLadder, 'when'> & { readonly when: Outcome | null; readonly given: boolean })[];
}

export interface Test {
  readonly goals: readonly GoalTest[];
  readonly value: Value | null;
}

const EVIDENCE_MAX = 400;
const untranslated = (text: string) => asTranslated(text.slice(0, EVIDENCE_MAX));

export function evaluate(expression: string, world: World): Value {
  try {
    return { value: plainValue(compileFormula(expression).evaluate(worldFacts(world), world)) };
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    const { message, cure } = error.mistake;
    return { error: joined(message, cure) };
  }
}

/**
 * Evaluates every check and hint. Grading, by contrast, stops at the first failed check and the first matching hint.
 */
export async function testGoals(lab: Lab, world: World): Promise<GoalTest[]> {
  const verdicts = await grade(lab, world);
  const allowance = probeBudget();
  const ladders = lab.hints.map(({ when, ...ladder }) => ({
    ...ladder,
    when: when && outcomeOf(ladder.condition ?? '', holds(when, worldFacts(world), world), world),
  }));
  const tests: GoalTest[] = [];
  for (const [at, { id, text, checks }] of lab.goals.entries()) {
    const { verdict, reason } = verdicts[at] as Verdict;
    const outcomes: Outcome[] = [];
    for (const check of checks) {
      const failure = await failureOf(check, world, allowance);
      if (check.probe) outcomes.push({ holds: !failure, ...(await probeOutcome(check.probe, world, allowance)) });
      else if (check.expression !== null) outcomes.push(outcomeOf(check.expression, !failure, world));
      else {
        const source = behaviourText(check);
        outcomes.push({ source, holds: !failure, evidence: failure?.reason ?? untranslated('') });
      }
    }
    const goalHints = ladders.filter(({ goal }) => goal === id);
    const first = verdict === 'met' ? undefined : goalHints.find(({ when }) => when?.holds ?? true);
    tests.push({
      id,
      text,
      verdict,
      reason,
      checks: outcomes,
      hints: goalHints.map((each) => ({ ...each, given: each === first })),
    });
  }
  return tests;
}

/** A check as `lab.yaml` has it, without what reading the lab has added. */
function behaviourText({ behaviour, after }: Check): string {
  const added = ['pattern', 'lab'];
  const written = (key: string, value: unknown) => (added.includes(key) ? undefined : value);
  const fields = JSON.parse(JSON.stringify(behaviour ?? { after: after?.actions }, written));

  return stringify(fields, { lineWidth: 0 }).trim();
}

function outcomeOf(source: string, passed: boolean, world: World): Outcome {
  const result = evaluate(source, world);
  if ('error' in result) return { source, holds: passed, evidence: result.error };
  const lines =
    typeof result.value !== 'boolean' ? [JSON.stringify(result.value)] : passed ? [] : factsIn(source, world);
  return { source, holds: passed, evidence: untranslated(lines.join('\n')) };
}

function factsIn(source: string, world: World): string[] {
  return [...new Set(source.match(/\b(?:machines|networks)(?:\.\w+\b(?!\()|\['[^']*'\])+/g))].flatMap((fact) => {
    const result = evaluate(fact, world);
    return 'value' in result ? `${fact} = ${JSON.stringify(result.value).replace(/^(.{120}).+/, '$1…')}` : [];
  });
}

async function probeOutcome(
  probe: NonNullable<Check['probe']>,
  world: World,
  allowance: TurnBudget,
): Promise<Omit<Outcome, 'holds'>> {
  const source = `${probe.machine}# ${probe.run}`;
  try {
    const result = await runProbe(probe, world, allowance);
    if (!result) return { source, evidence: seenByCommand(probe.machine, probe.run, result) };
    return { source, evidence: untranslated(`$? = ${result.status}\n${result.stdout}${result.stderr}`) };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { source, evidence: error.mistake.message };
  }
}
