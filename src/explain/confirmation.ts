/** A change may pass one check by chance. It is believed only if all else that held still holds with it. */

import { entryOf } from '../kernel/records';
import { ignoringQuorum, withFenceDevices, withoutFencing } from '../lab/effects/cautions/conditions';
import type { Lab, Trial } from '../lab/format/model';
import { grade, unmetRequiredGoals } from '../lab/grading/goals';
import { modeOf } from '../machine/selinux/mode';
import type { World } from '../world/world';
import { failureIn, holdsEntirely, keepsGoals, type Subject, standingOf } from './subject';
import type { Replay } from './work/replay';

interface ConfirmOptions {
  /** Leaves out the slow checks of other goals. A repair is never confirmed so. */
  readonly isQuick?: boolean;
}

/** Whether a world keeps what held. */
export type Confirm = (changed: World, options?: ConfirmOptions) => Promise<boolean>;

/** `failed` has the ids of the trials that are known to fail in `world`, and `solved` is where the solution ends. */
export function confirmationIn(
  { lab, start }: Replay,
  world: World,
  subject: Subject,
  failed: readonly string[],
  solved?: World,
): Confirm {
  const passes = async (trial: Trial, tried: World) => holdsEntirely(await standingOf({ trial }, tried));
  const held = new Map<Trial, boolean>(lab.exam.filter(({ id }) => failed.includes(id)).map((trial) => [trial, false]));

  return async (changed, { isQuick = false } = {}) => {
    if (dropsProtection(world, changed, solved)) return false;
    if (await losesProgress(lab, start, world, changed)) return false;
    if (!(await keepsGoals(lab, world, changed, !isQuick))) return false;
    if (!(await isTestable(lab, world, subject))) return true;
    for (const trial of lab.exam) {
      if (held.get(trial) === false || (await passes(trial, changed))) continue;
      if (!held.has(trial)) held.set(trial, await passes(trial, world));
      if (held.get(trial)) return false;
    }
    return true;
  };
}

/** Whether a check that the student's work has made pass fails again, even in a goal that isn't met yet. */
async function losesProgress({ goals }: Lab, start: World, before: World, after: World): Promise<boolean> {
  const checks = goals.flatMap(({ latched, checks }) => (latched ? [] : checks)).filter(({ predicate }) => predicate);
  for (const check of checks) {
    const isEarned = !(await failureIn(check, before)) && (await failureIn(check, start));
    if (isEarned && (await failureIn(check, after))) return true;
  }
  return false;
}

function protectionsOf(world: World): Map<string, boolean> {
  const protections = new Map([
    ['fencing', withoutFencing(world).length === 0],
    ['fence device', withFenceDevices(world).length > 0],
    ['quorum', ignoringQuorum(world).length === 0],
  ]);
  for (const machine of Object.values(world.machines).filter(({ power }) => power === 'running')) {
    const { firewall } = machine.network;
    protections.set(
      `${machine.name} firewall`,
      !!firewall && entryOf(firewall.zones, firewall.defaultZone)?.target !== 'ACCEPT',
    );
    protections.set(`${machine.name} cluster`, machine.pacemaker !== null);
    protections.set(`${machine.name} SELinux`, modeOf(machine) === 'enforcing');
  }
  return protections;
}

/** Much works once a protection is off, but that is no cure, unless the task is to switch it off. */
export function dropsProtection(before: World, after: World, solved = before): boolean {
  const left = protectionsOf(after);
  const wanted = protectionsOf(solved);
  return [...protectionsOf(before)].some(([name, isOn]) => isOn && left.get(name) === false && wanted.get(name));
}

/** Until the required goals are met, the test can't be taken, and a trial may pass for lack of anything to fail. */
async function isTestable(lab: Lab, world: World, subject: Subject): Promise<boolean> {
  if ('trial' in subject) return true;
  return subject.goal.level !== 'required' && unmetRequiredGoals(lab, await grade(lab, world)).length === 0;
}
