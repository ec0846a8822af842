import { entryOf } from '../../kernel/records';
import type { UnitState } from '../../world/unit';
import type { ServiceEnd } from '../service';
import type { UnitDefinition } from '../unitfile';
import { SIGNAL_NUMBERS, statusInJournal } from './exits';

/** An end as the journal words it. */
export function endText(how: ServiceEnd): string {
  if (how.kind === 'signal') return `code=killed, status=${entryOf(SIGNAL_NUMBERS, how.signal) ?? 0}/${how.signal}`;
  return `code=exited, status=${statusInJournal(how.kind === 'exited' ? how.status : 0)}`;
}

/** The unit's result after an end. */
export function resultOf(how: ServiceEnd): string {
  if (how.kind === 'signal') return 'signal';
  return how.kind === 'exited' && how.status !== 0 ? 'exit-code' : 'success';
}

/** Whether a list such as `SuccessExitStatus=` names an end. */
function isListed(definition: UnitDefinition, setting: string, how: ServiceEnd): boolean {
  const listed = definition.words('Service', setting);
  if (how.kind === 'exited') return listed.includes(String(how.status));
  return how.kind === 'signal' && (listed.includes(how.signal) || listed.includes(`SIG${how.signal}`));
}

/** Whether an end counts as success: status 0, `SuccessExitStatus=`, or for daemons one of four signals. */
export function isClean(definition: UnitDefinition, how: ServiceEnd, command: boolean): boolean {
  if (how.kind === 'stopped' || isListed(definition, 'SuccessExitStatus', how)) return true;
  if (how.kind === 'exited') return how.status === 0;
  return !command && ['HUP', 'INT', 'TERM', 'PIPE'].includes(how.signal);
}

/** Whether `Restart=` asks for a unit again that has ended without having been asked to. */
export function wantsRestart(definition: UnitDefinition, state: UnitState, how: ServiceEnd | undefined): boolean {
  if (how && isListed(definition, 'RestartPreventExitStatus', how)) return false;
  if (how && isListed(definition, 'RestartForceExitStatus', how)) return true;
  const { result } = state;
  if (result === 'exec-condition') return false;
  switch (definition.last('Service', 'Restart')) {
    case 'always':
      return true;
    case 'on-success':
      return result === 'success';
    case 'on-failure':
      return result !== 'success';
    case 'on-abnormal':
      return result !== 'success' && result !== 'exit-code';
    case 'on-abort':
      return result === 'signal';
    case 'on-watchdog':
      return result === 'watchdog';
    default:
      return false;
  }
}
