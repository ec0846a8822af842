/** Writes chosen demands as the goals and trials of `lab.yaml`. */
import type { CheckFile } from '../../lab/format/schema';
import { inBoth } from '../../text/translated';
import { yamlText } from '../lab-yaml';
import { MESSAGES, sentence } from './messages';
import type { Demand, Row, Scenario } from './model';
import { agedTraces, isDiscreet, isPuzzle, withoutTellingGoals } from './puzzle';

/** What already works earns nothing, but breaking it costs this much. */
const PENALTY_PERCENT = 50;
/** A repair that adds a weakness is worse than none. */
const PUZZLE_PENALTY_PERCENT = 100;

/** An expectation has its own text in place of a reason. */
const withoutReason = ({ otherwise: _otherwise, ...check }: CheckFile) => check;

function goalsOf(demand: Demand, penalty: number) {
  const { id, text, test } = demand;
  if (test.kind !== 'goal') return [];

  return {
    id,
    text: sentence(text),
    checks: test.checks,
    ...(test.settles && { settling: '!idle' }),
    ...(!demand.differs && { guard: true, penalty }),
  };
}

function inspectionOf(demands: readonly Demand[]) {
  const expect = demands.flatMap(({ text, test }) =>
    test.kind === 'inspection' ? test.checks.map((check) => ({ text, ...withoutReason(check) })) : [],
  );

  const isTask = demands.some((demand) => demand.differs && demand.test.kind === 'inspection');
  const weight = Number(isTask);

  return expect.length > 0 ? [{ id: 'review', title: MESSAGES.review, weight, expect }] : [];
}

/** What the student has broken is named, but not what the damage has. */
function discreetInspections(demands: readonly Demand[]) {
  const [tasks, kept] = [true, false].map((wanted) =>
    inspectionOf(demands.filter(({ differs }) => differs === wanted)),
  );

  return [
    ...(tasks ?? []).map((trial) => ({ ...trial, discreet: true })),
    ...(kept ?? []).map((trial) => ({ ...trial, id: 'still-sound', title: MESSAGES.stillSound })),
  ];
}

const differs = ({ demands }: Row) => demands.some((demand) => demand.differs);

function trialsOf(row: Row) {
  const { id, name, actions, demands } = row;
  const tests = demands.flatMap(({ text, test }) => (test.kind === 'trial' ? { text, ...test } : []));
  if (!actions || tests.length === 0) return [];

  const conditions = tests.filter(({ always }) => always);
  const always = {
    text: inBoth((language) => conditions.map(({ text }) => text[language]).join('; ')),
    holds: conditions.map((each) => each.always).join(' && '),
  };

  return {
    id,
    title: name,
    weight: Number(differs(row)),
    do: actions,
    expect: tests.flatMap(({ text, expect }) => expect.map((check) => ({ text, ...withoutReason(check) }))),
    ...(conditions.length > 0 && { always }),
  };
}

/** A lab needs a goal, even if its author cares only about trials. */
function runningGoal(rows: readonly Row[]) {
  const [id, fact, text, otherwise] = rows.some(({ lacksCluster }) => lacksCluster)
    ? ['machine', 'running', MESSAGES.machineRuns, MESSAGES.noMachine]
    : ['cluster', 'cluster.running', MESSAGES.clusterRuns, MESSAGES.noCluster];
  return { id, text, checks: [{ holds: `machines.exists(m, machines[m].${fact})`, otherwise }], guard: true };
}

/** `rows` have only their chosen demands. The trials that tell the repair from the start come first. */
export function testsText(chosen: readonly Row[], scenario: Scenario): string {
  const rows = isDiscreet(scenario) ? withoutTellingGoals(chosen) : chosen;
  const penalty = isPuzzle(scenario) ? PUZZLE_PENALTY_PERCENT : PENALTY_PERCENT;
  const faults = rows.flatMap(({ past }) => past ?? []);
  const demands = rows.flatMap((row) => row.demands);
  const goals = demands.flatMap((demand) => goalsOf(demand, penalty));
  const exam = [
    ...rows.filter(differs).flatMap(trialsOf),
    ...(isDiscreet(scenario) ? discreetInspections : inspectionOf)(demands),
    ...rows.filter((row) => !differs(row)).flatMap(trialsOf),
  ];
  const [tolerated = 'all'] = demands.flatMap(({ test }) => (test.kind === 'weaknesses' ? [test.tolerated] : []));

  const [first = runningGoal(rows), ...others] = goals;

  return yamlText({
    // A latent goal tells the page and the prover that the work isn't done until the trials have passed.
    goals: [{ ...first, ...(exam.length > 0 && { latent: true }) }, ...others],
    ...(exam.length > 0 && { exam }),
    trialPenalty: penalty,
    ...(tolerated.length > 0 && { tolerated }),
    ...(isPuzzle(scenario) && { aged: agedTraces(scenario) }),
    ...(faults.length > 0 && { faults }),
  });
}
