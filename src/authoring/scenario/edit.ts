/** The changes that the author makes to a scenario. None of them runs the simulator. */
import { deepEqual } from 'fast-equals';
import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import type { Cluster, OwnCheck, Row, Scenario } from './model';
import { testsText } from './tests-text';

const NODES = ['node1', 'node2', 'node3', 'node4'];

/** The machines of the Sandbox's clusters. */
const PRACTICE_MACHINES = {
  pair: NODES.slice(0, 2),
  trio: NODES.slice(0, 3),
  qdevice: [...NODES.slice(0, 2), 'qdevice'],
  san: NODES,
  drbd: NODES.slice(0, 2),
  sites: [...NODES, 'arbitrator'],
};

export const practiceCluster = (id: keyof typeof PRACTICE_MACHINES): Cluster => ({
  world: `after-practice-${id}`,
  machines: PRACTICE_MACHINES[id],
});

export const newScenario = (id: string, cluster: Cluster): Scenario => ({
  id,
  cluster,
  damage: '',
  repair: '',
  faults: [],
  choices: {},
  tests: '',
  tickets: {},
  puzzle: { showsMore: false },
});

/** A lab that was built from an exercise, so that it can be watched and proved. */
export const scenarioOfBuilt = (files: LabFiles): Scenario => ({
  ...newScenario('', { world: '', machines: [] }),
  repair: files['solution.sh'] ?? '',
  files,
});

const defaultsOf = ({ demands }: Row) => demands.filter(({ isDefault }) => isDefault).map(({ id }) => id);

/** The ids of the demands that students must meet. A row without any is not tested. */
export function chosenOf(scenario: Scenario, row: Row): string[] {
  const wanted = entryOf(scenario.choices, row.id);
  if (!wanted) return defaultsOf(row);

  // After another repair, a row may no longer offer what was chosen.
  const offered = row.demands.flatMap(({ id }) => (wanted.includes(id) ? id : []));
  return offered.length === 0 && wanted.length > 0 ? defaultsOf(row) : offered;
}

export const withChoice = (scenario: Scenario, row: Row, ids: readonly string[]): Scenario => ({
  ...scenario,
  choices: { ...scenario.choices, [row.id]: ids },
});

export function withDemandToggled(scenario: Scenario, row: Row, id: string): Scenario {
  const chosen = chosenOf(scenario, row);
  return withChoice(scenario, row, chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
}

export function withRowTicked(scenario: Scenario, row: Row, isTicked: boolean): Scenario {
  const defaults = defaultsOf(row);
  const ids = defaults.length > 0 ? defaults : row.demands.slice(0, 1).map(({ id }) => id);
  return withChoice(scenario, row, isTicked ? ids : []);
}

export const withoutCheck = (scenario: Scenario, check: OwnCheck): Scenario => ({
  ...scenario,
  checks: scenario.checks?.filter((other) => !deepEqual(check, other)),
});

export const withCheck = (scenario: Scenario, check: OwnCheck): Scenario => ({
  ...scenario,
  checks: [...(withoutCheck(scenario, check).checks ?? []), check],
});

/** The rows with only their chosen demands. */
export const chosenRows = (scenario: Scenario, rows: readonly Row[]): Row[] =>
  rows.map((row) => {
    const ids = chosenOf(scenario, row);
    return { ...row, demands: row.demands.filter(({ id }) => ids.includes(id)) };
  });

/** Writes the chosen demands of a comparison's rows into the scenario. */
export const withTests = (scenario: Scenario, rows: readonly Row[]): Scenario => ({
  ...scenario,
  tests: testsText(chosenRows(scenario, rows), scenario),
});

/** Changes whenever the clusters have to be compared again. */
export const comparedKey = ({ cluster, damage, repair, faults, checks = [], puzzle }: Scenario): string =>
  JSON.stringify([cluster, damage, repair, faults, checks, ...(puzzle ? ['puzzle'] : [])]);

/** Students build something, and there is nothing to repair. */
export const isBuild = ({ damage }: Scenario): boolean => damage.trim() === '';
