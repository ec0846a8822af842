import type { Attempt, Copy } from '../../../kernel/trace';
import type { Process } from '../../../shell/process';
import { type Config, ConfigError } from '../../../storage/lvm/config';
import { deviceOf } from '../../../storage/lvm/mapper';
import type { Machine } from '../../../world/machine';
import { UsageError } from '../../kit/options';
import { isOff, setActive } from './activation';
import { splitName } from './names';
import { LvmError, Session } from './session';
import { namedGroup, volumeIn } from './targets';

/** The activations that a command asks for. `configOf` reads lvm.conf again, since correcting it is a repair. */
export function activationAttempts(lvm: Session, configOf: (machine: Machine) => Config): Attempt[] {
  const { process, command, given } = lvm;
  const mode = command.endsWith('change') ? given.value('activate') : undefined;
  if (mode === undefined || isOff(mode) || given.has('select')) return [];

  const names = given.operands.length > 0 ? given.operands : lvm.scan().groups.map(({ vg }) => vg.name);
  return names
    .filter((name) => !name.startsWith('@'))
    .map((target) => ({
      kind: 'lvm-activation',
      target,
      repeat(copy) {
        try {
          return activates(new Session(movedTo(copy, process), command, given, configOf(copy.machine)), target, mode);
        } catch (error) {
          if (error instanceof LvmError || error instanceof ConfigError || error instanceof UsageError) return false;
          throw error;
        }
      },
    }));
}

/** The process with the copy as its world. Activation neither waits nor prints, so it needs no more. */
const movedTo = (copy: Copy, process: Process): Process =>
  Object.create(process, Object.getOwnPropertyDescriptors(copy));

function activates(lvm: Session, operand: string, mode: string): boolean {
  const [groupName, name] = splitName(operand);
  const group = namedGroup(lvm, groupName, {});
  const volumes = name === undefined ? group.vg.lvs.filter(({ origin }) => !origin) : [volumeIn(lvm, group, name)];
  return volumes.every((lv) => {
    setActive(lvm, group, lv, mode);
    return deviceOf(lvm.machine, group.vg, lv) !== undefined;
  });
}
