/** Finds a scenario's tests in the difference between its broken and its repaired cluster. */

import { isRepair } from '../../faults/repair';
import { weakMemoize } from '../../kernel/memoize';
import { uniqueId } from '../lab-yaml';
import { approvedRow } from './approved-row';
import { checkRow } from './check-row';
import { commonFaults, type PlannedFault, withServiceOnEachRival } from './common-faults';
import { isBuild } from './edit';
import { faultRow } from './fault-row';
import { HEADLINES, type WorkMessages, workMessages } from './messages';
import type { Comparison, ComparisonProgress, Row, RowPicture, Scenario } from './model';
import { namesRow } from './names-row';
import { ownFault } from './own-faults';
import { isPuzzle } from './puzzle';
import { restRow } from './rest-row';
import { setUpRow } from './set-up-row';
import { settingsRow } from './settings-row';
import { shortcutsRow } from './shortcuts-row';
import { type Subject, subjectOf } from './subject';
import { isStillDown } from './warnings';
import { LineError, repairOf } from './worlds';

/** Adding a fault plays only that one. */
const knownRows = weakMemoize((_subject: Subject) => new Map<string, Promise<Row | undefined>>());

function remembered(subject: Subject, key: string, play: () => Promise<Row | undefined>): Promise<Row | undefined> {
  const row = knownRows(subject).get(key) ?? play();
  knownRows(subject).set(key, row);
  return row;
}

/** The author's own come first, and take the place of a common one with the same id. */
function faultsOf({ faults, damage, repair }: Scenario, { repaired, services }: Subject): PlannedFault[] {
  const own: PlannedFault[] = [];
  const ids: string[] = [];
  for (const fault of faults.filter((each) => !isRepair(each))) {
    const planned = ownFault(fault, repaired);
    if (own.some(({ actions }) => JSON.stringify(actions) === JSON.stringify(planned.actions))) continue;

    const id = uniqueId(planned.id, ids);
    own.push({ ...planned, id });
    ids.push(id);
  }

  const subjects = `${repair}\n${damage}`;
  const all = [...own, ...commonFaults(repaired, services, subjects).filter(({ id }) => !ids.includes(id))];

  const holder = services[0]?.holder;
  return holder && /priority/.test(subjects) ? all.flatMap((fault) => withServiceOnEachRival(fault, holder)) : all;
}

type Verdict = Pick<Comparison, 'differs' | 'headline'>;

function verdictOf(rows: readonly Row[], words: WorkMessages): Verdict {
  const verdict = differenceIn(rows, words);
  if (isStillDown(rows)) return { ...verdict, headline: words.stillDown };

  const worse = rows.find(({ group }) => group === 'worse');
  return worse ? { ...verdict, headline: words.worse(worse.name) } : verdict;
}

function differenceIn(rows: readonly Row[], words: WorkMessages): Verdict {
  const differing = rows.filter(({ group }) => group === 'differs');
  const faults = differing.filter(({ actions }) => actions);
  const fault = faults.find(({ repaired }) => repaired.isGood) ?? faults[0];
  if (fault) return { differs: 'under-faults', headline: words.underFault(fault.name) };
  if (differing.some(({ id, check }) => id === 'at-rest' || check))
    return { differs: 'at-rest', headline: words.atRest };

  return differing.length > 0
    ? { differs: 'in-settings', headline: HEADLINES.inSettings }
    : { differs: 'nothing', headline: words.nothing };
}

async function compared(scenario: Scenario, tell: (progress: ComparisonProgress) => unknown): Promise<Comparison> {
  const repair = await repairOf(scenario);
  const subject = await subjectOf(repair);
  const rows: Row[] = [];

  const tasks: (() => Promise<Row | undefined>)[] = faultsOf(scenario, subject).map(
    (fault) => () => remembered(subject, JSON.stringify(fault), () => faultRow(fault, subject)),
  );
  tasks.splice(subject.isDown ? 0 : 1, 0, () => remembered(subject, 'at rest', () => restRow(scenario, subject)));
  tasks.push(
    ...(scenario.checks ?? []).map((check) => () => checkRow(check, subject)),
    () => setUpRow(scenario, subject),
    () => remembered(subject, 'shortcuts', () => shortcutsRow(scenario, subject)),
    () => settingsRow(scenario, rows, subject),
    async () => namesRow(scenario, subject),
    () => remembered(subject, `approved ${isPuzzle(scenario)}`, () => approvedRow(scenario, subject)),
  );

  await tell({ done: 0, of: tasks.length, rows: [] });
  for (const [at, task] of tasks.entries()) {
    const row = await task();
    if (row) rows.push(row);
    await tell({ done: at + 1, of: tasks.length, rows: [...rows] });
  }

  return { rows, ...verdictOf(rows, workMessages(isBuild(scenario))), problems: repair.problems };
}

export async function compareScenario(
  scenario: Scenario,
  tell: (progress: ComparisonProgress) => unknown = () => {},
): Promise<Comparison> {
  try {
    // A puzzle's earlier tests would add their sound changes to the start.
    return await compared(isPuzzle(scenario) ? { ...scenario, tests: '' } : scenario, tell);
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return { rows: [], differs: 'nothing', headline: HEADLINES.unplayable, problems: [error.problem] };
  }
}

/** Plays only the first common fault of one kind. Undefined if the cluster has none. */
export async function commonRow(scenario: Scenario, picture: RowPicture): Promise<Row | undefined> {
  const subject = await subjectOf(await repairOf(scenario));
  const fault = commonFaults(subject.repaired, subject.services, '').find((each) => each.picture === picture);

  return fault && remembered(subject, JSON.stringify(fault), () => faultRow(fault, subject));
}
