/** A right step passes in place of any line that did nothing, so a replay doesn't show that the line was meant as that step. */
import { pcsForm } from '../../simulation/scripts/pcs-form';
import type { World } from '../../world/world';
import { isTypo, namesIn, verbOf } from './tokens';

/** `mkfs.ext4` does what `mkfs.xfs` does. */
const actionOf = (command: string) => verbOf(pcsForm(command)).replace(/\.\w+$/, '');

const removes = (command: string) => /\b(remove|delete)\b/.test(command);

export function isSameAction(one: string, other: string): boolean {
  const isAlike = actionOf(one) === actionOf(other) || isTypo(actionOf(one), actionOf(other));
  return isAlike && removes(one) === removes(other);
}

/** Commands of every purpose name a machine. */
export const isThing = (name: string, { machines }: World): boolean =>
  name !== '' && !Object.hasOwn(machines, name.replace(/\..*/s, ''));

/** Whether two commands do the same, or act on the same thing. */
export function haveSamePurpose(one: string, other: string, world: World): boolean {
  const thingsIn = (command: string) =>
    namesIn(command).filter((name) => isThing(name, world) && !verbOf(command).includes(name));
  const others = thingsIn(other);

  return isSameAction(one, other) || thingsIn(one).some((name) => others.includes(name));
}

export const isReboot = (command: string): boolean => /(^|[;&] *)(systemctl )?reboot *$/.test(command);
