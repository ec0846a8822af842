/** The settings that the repair changes. Only those that no outcome depends on are demanded by default. */
import { votersOf } from '../../analysis/stress/faults';
import { isHeld, selectorIn, valueIn } from '../../lab/grading/state';
import type { World } from '../../world/world';
import { uniqueId } from '../lab-yaml';
import { attemptOf } from '../proposals/attempt';
import { loosened } from '../proposals/given';
import { type Change, changesFrom } from '../proposals/state-changes';
import { afterIdling } from '../run-step';
import { numbersFor, withLatitude } from './amounts';
import { withTests } from './edit';
import { mayHaveDamage } from './files';
import { failureIn, labOf } from './grading';
import { MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { contextOf } from './services';
import { bySetting, distinct, settingChecks } from './setting-checks';
import type { Subject } from './subject';
import { endOf, variantsOf } from './variants';

/** One way among others to an effect, a student's own choice, or a trace of the work. */
const MEANS =
  /^(file|disk|volume \S+ disks|follows|rule text|score|package|token|hosts|parameter (ip|username|password|nic|cidr_netmask))\b/;

/** Authors write these out by habit, among the options that matter. */
const DETAIL = /^(op|parameter) /;

/** A ticket specifies these, but neither an outcome nor a variant of the repair need show that they are missed. */
const isSpecified = ({ key, value }: Change) => value !== false && /^(volume \S+ (size|filesystem)$|with )/.test(key);

/** Only the author's very bytes would pass. */
const WHOLE_FILE = /^file \S+ digest /;

/** Long enough to change a timestamp's minutes and seconds. */
const DELAY_MS = 61_000;
const SETTINGS_MAX = 12;

/** The row of the clusters at rest asks for every resource to run. */
const isCoveredElsewhere = ({ key, value }: Change) => key === 'agent' && value !== false;

/** A node that gets its shared disk back finds volumes that were there all along. */
const isOnlySeen = (change: Change, start: World) =>
  change.value !== false &&
  change.key.startsWith('volume ') &&
  Object.keys(start.machines).some((subject) => isHeld(start, { ...change, subject }));

/** Without timestamps and random names, which the same repair has otherwise when it is typed later. */
async function lastingChanges({ repair }: Subject): Promise<Change[]> {
  const start = repair.states[0] as World;
  const typed = repair.steps.map(({ command }) => command).join('\n');
  const delayed = await attemptOf([await afterIdling(start, DELAY_MS)], repair.steps);

  return changesFrom(start, contextOf(repair.end, start, typed))
    .filter((change) => isHeld(delayed.end, change) && !change.isAccidental && !isCoveredElsewhere(change))
    .filter((change) => !isOnlySeen(change, start))
    .map((change) => loosened(change, start));
}

/** The changes that a variant of the repair leaves undone, although it passes all that the other rows demand. */
async function unnoticed(changes: readonly Change[], scenario: Scenario, rows: readonly Row[], subject: Subject) {
  const start = subject.repair.states[0] as World;
  const lab = labOf(withTests({ ...scenario, choices: {} }, rows), start);
  const found = new Set<Change>();

  for (const variant of variantsOf(subject.repair, votersOf(subject.repaired))) {
    const open = changes.filter((change) => !found.has(change) && !(variant.dropsOption && DETAIL.test(change.key)));
    if (open.length === 0) continue;

    const end = await endOf(subject.repair, variant);
    const undone = open.filter(({ subject, key }) => valueIn(end, subject, key) === valueIn(start, subject, key));
    if (undone.length > 0 && !(await failureIn(lab, end))) for (const change of undone) found.add(change);
  }
  return found;
}

/** A timeout or a limit is offered both as a bound and exactly. */
function demandsOf(alike: readonly Change[], isNeeded: boolean, scenario: Scenario, start: World): Demand[] {
  const [change] = alike as [Change];
  const id = uniqueId(`set ${selectorIn(change.subject) ?? ''} ${change.key}`, []);

  // A goal would tell students where the damage is.
  const kind = mayHaveDamage(scenario) ? 'inspection' : 'goal';
  const demandOf = (changes: readonly Change[]): Demand => {
    const { text, checks } = settingChecks(changes, start);
    return { id, text, isDefault: isNeeded, differs: true, test: { kind, checks } };
  };

  const bounds = alike.flatMap((each) => withLatitude(each, start) ?? []);
  if (bounds.length < alike.length) return [demandOf(alike)];

  return [
    { ...demandOf(bounds), id: `${id}-bound` },
    { ...demandOf(alike), isDefault: false, ...(isNeeded && { numbers: numbersFor(change) }) },
  ];
}

/** `rows` are those of the faults and of the clusters at rest. Undefined if the repair changes no setting. */
export async function settingsRow(
  scenario: Scenario,
  rows: readonly Row[],
  subject: Subject,
): Promise<Row | undefined> {
  const changes = (await lastingChanges(subject)).filter(({ key }) => !WHOLE_FILE.test(key));
  const ends = changes.filter(({ key }) => !MEANS.test(key));

  // If only a file tells the two clusters apart, that file is the task.
  const isAlike = rows.every(({ group }) => group !== 'differs');
  const needed = isAlike ? new Set(ends.length > 0 ? ends : changes) : await unnoticed(ends, scenario, rows, subject);

  const isNeeded = (alike: readonly Change[]) => alike.some((change) => needed.has(change) || isSpecified(change));
  const settings = bySetting(changes).toSorted((one, other) => Number(isNeeded(other)) - Number(isNeeded(one)));
  const all = distinct(settings.flatMap((alike) => demandsOf(alike, isNeeded(alike), scenario, subject.starts.broken)));

  const demands = all.filter(({ isDefault, numbers }, at) => isDefault || numbers || at < SETTINGS_MAX);
  if (demands.length === 0) return undefined;

  return {
    id: 'settings',
    group: 'differs',
    picture: 'review',
    name: MESSAGES.settings,
    broken: { isGood: false, text: OUTCOMES.asBefore },
    repaired: { isGood: true, text: OUTCOMES.changed(settings.length) },
    demands,
  };
}
