/** Writes chosen demands as the goals and trials of `lab.yaml`. */
import type { CheckFile } from '../../lab/format/schema';
import { inBoth, joined, type Translated } from '../../text/translated';
import { yamlText } from '../lab-yaml';
import { MESSAGES } from './messages';
import type { Demand, Row } from './model';

const sentence = (text: Translated): Translated => inBoth((language) => text[language].replace(/[^.]$/, '$&.'));

const withReason = (check: CheckFile) =>
  check.holds && !check.otherwise ? { ...check, otherwise: MESSAGES.notYet } : check;

/** An expectation has its own text in place of a reason. */
const withoutReason = ({ otherwise: _otherwise, ...check }: CheckFile) => check;

function goalsOf({ id, text, differs, test }: Demand) {
  if (test.kind !== 'goal') return [];

  return {
    id,
    text: sentence(text),
    checks: test.checks.map(withReason),
    ...(test.settles && { settling: '!idle' }),
    ...(!differs && { guard: true }),
  };
}

/** What already works earns nothing, but must still pass. */
const weightOf = (demands: readonly Demand[]) => Number(demands.some(({ differs }) => differs));

function inspectionsOf(demand: Demand) {
  const { id, text, test } = demand;
  if (test.kind !== 'inspection') return [];

  const expect = test.checks.map((check) => ({ text, ...withoutReason(check) }));
  return { id, title: MESSAGES.review, weight: weightOf([demand]), expect };
}

function trialsOf({ id, name, actions, demands }: Row) {
  const tests = demands.flatMap(({ text, test }) => (test.kind === 'trial' ? { text, ...test } : []));
  if (!actions || tests.length === 0) return [];

  const conditions = tests.filter(({ always }) => always);
  const always = {
    text: joined(...conditions.map(({ text }) => sentence(text))),
    holds: conditions.map((each) => each.always).join(' && '),
  };

  return {
    id,
    title: name,
    weight: weightOf(demands),
    do: actions,
    expect: tests.flatMap(({ text, expect }) => expect.map((check) => ({ text, ...withoutReason(check) }))),
    ...(conditions.length > 0 && { always }),
  };
}

/** `rows` have only their chosen demands. The trials that tell the repair from the start come first. */
export function testsText(rows: readonly Row[]): string {
  const demands = rows.flatMap((row) => row.demands);
  const goals = demands.flatMap(goalsOf);
  const exam = [...rows.flatMap(trialsOf), ...demands.flatMap(inspectionsOf)];
  const [tolerated = 'all'] = demands.flatMap(({ test }) => (test.kind === 'weaknesses' ? [test.tolerated] : []));

  // A lab needs a goal, even if its author cares only about trials.
  const running = { holds: 'machines.exists(m, machines[m].cluster.running)', otherwise: MESSAGES.notYet };
  const fallback = { id: 'cluster', text: MESSAGES.clusterRuns, checks: [running], guard: true };

  return yamlText({
    goals: goals.length > 0 ? goals : [fallback],
    ...(exam.length > 0 && { exam: exam.toSorted((one, other) => other.weight - one.weight) }),
    ...(tolerated.length > 0 && { tolerated }),
  });
}
