/**
 * The settings that the repair changes. Outcomes come first, since they accept any right repair. A setting is demanded by
 * default only if no outcome depends on it.
 */
import { votersOf } from '../../analysis/stress/faults';
import { isHeld, selectorIn, valueIn } from '../../lab/grading/state';
import type { World } from '../../world/world';
import { gradedNearMisses, type NearMiss, tryNearMisses } from '../chooser/near-misses';
import { uniqueId } from '../lab-yaml';
import type { Change } from '../proposals/state-changes';
import { withLatitude } from './amounts';
import { withTests } from './edit';
import { mayHaveDamage } from './files';
import { failureIn, labOf } from './grading';
import { lastingChanges } from './lasting-changes';
import { MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { bySetting, distinct, rowOf, settingChecks } from './setting-checks';
import type { Subject } from './subject';
import { worldOf } from './worlds';

/** One way among others to an effect, a student's own choice, or a trace of the work. */
const MEANS =
  /^(file|disk|volume \S+ disks|follows|rule text|score|package|token|hosts|parameter (ip|username|password|nic|cidr_netmask))\b/;

/** Authors write these out by habit, among the options that matter. */
const DETAIL = /^(op|parameter) /;

/** These hold however a student brings them about: by a group or a constraint, in one step or in several. */
const isByMeaning = ({ key, value }: Change) => value !== false && /^(after|with|apart from|volume) /.test(key);

/** A ticket specifies these, but neither an outcome nor a near miss need show that they are missed. */
const isSpecified = ({ key, value }: Change) => value !== false && /^(volume \S+ (size|filesystem)$|with )/.test(key);

/** The changes that a near miss leaves undone, although it passes all that the other rows demand. */
async function unnoticed(changes: readonly Change[], scenario: Scenario, rows: readonly Row[], subject: Subject) {
  const start = subject.repair.states[0] as World;
  const lab = labOf(withTests({ ...scenario, choices: {} }, rows), start);
  const found = new Set<Change>();

  const openTo = ({ kind }: NearMiss) =>
    changes.filter((change) => !found.has(change) && !(kind === 'option' && DETAIL.test(change.key)));

  await tryNearMisses(subject.repair, gradedNearMisses(subject.repair, votersOf(subject.repaired)), {
    isWorthTrying: (miss) => openTo(miss).length > 0,
    async notices({ end }, miss) {
      const undone = openTo(miss).filter(
        ({ subject, key }) => valueIn(end, subject, key) === valueIn(start, subject, key),
      );
      if (undone.length > 0 && !(await failureIn(lab, end))) for (const change of undone) found.add(change);

      // A part of the step may leave other changes undone, so its parts are always tried.
      return true;
    },
  });
  return found;
}

const firstFilled = (...lists: (readonly Change[])[]) => lists.find((list) => list.length > 0) ?? [];

async function neededChanges(changes: readonly Change[], scenario: Scenario, rows: readonly Row[], subject: Subject) {
  const ends = changes.filter(({ key }) => !MEANS.test(key));

  // What a repair changes besides the damage is the author's taste.
  const healthy = await worldOf(scenario, 'healthy');
  const isDamaged = ({ subject: owner, key, value }: Change) =>
    isHeld(healthy, { subject: owner, key, value }) ||
    valueIn(healthy, owner, key) !== valueIn(subject.starts.broken, owner, key);
  const tasks =
    scenario.damage.trim() === '' ? ends : ends.filter((change) => isDamaged(change) || isByMeaning(change));
  if (rows.some(({ group }) => group === 'differs')) return unnoticed(tasks, scenario, rows, subject);

  // If only a file tells the two clusters apart, its wrong lines must go. The right ones can be written in many ways.
  const wrongLines = changes.filter((change) => change.value === false && isDamaged(change));
  return new Set(firstFilled(tasks, ends, wrongLines, changes));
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

  const bounds = alike.flatMap((each) => withLatitude(each, start));
  const exact = { ...demandOf(alike), isLiteral: mayHaveDamage(scenario) && !isByMeaning(change) };
  if (bounds.length === 0) return [exact];

  return [
    { ...demandOf(bounds), id: `${id}-bound` },
    { ...exact, isDefault: false },
  ];
}

/** `rows` are those of the faults and of the clusters at rest. Undefined if the repair changes no setting. */
export async function settingsRow(
  scenario: Scenario,
  rows: readonly Row[],
  subject: Subject,
): Promise<Row | undefined> {
  const changes = await lastingChanges(subject);
  const needed = await neededChanges(changes, scenario, rows, subject);

  const isNeeded = (alike: readonly Change[]) => alike.some((change) => needed.has(change) || isSpecified(change));
  const settings = bySetting(changes).toSorted((one, other) => Number(isNeeded(other)) - Number(isNeeded(one)));
  const demands = distinct(
    settings.flatMap((alike) => demandsOf(alike, isNeeded(alike), scenario, subject.starts.broken)),
  );

  const changed = OUTCOMES.changed(settings.length);
  return rowOf({ id: 'settings', name: MESSAGES.settings, demands }, changed, OUTCOMES.asBefore);
}
