import { entryOf } from '../../kernel/records';
import type { UnitState } from '../../world/unit';
import type { ServiceEnd } from '../service';
import type { UnitDefinition } from '../unitfile';
import { SIGNAL_NUMBERS, statusInJournal } from './exits';

/** Formats a process's exit status or fatal signal as the journal shows it. */
export function endText(how: ServiceEnd): string {
  if (how.kind === 'signal') return `code=killed, status=${entryOf(SIGNAL_NUMBERS, how.signal) ?? 0}/${how.signal}`;
  return `code=exited, status=${statusInJournal(how.kind === 'exited' ? how.status : 0)}`;
}

/** Maps the way a process ended to the unit's result: `success`, `exit-code` or `signal`. */
export function resultOf(how: ServiceEnd): string {
  if (how.kind === 'signal') return 'signal';
  return how.kind === 'exited' && how.status !== 0 ? 'exit-code' : 'success';
}

/** Whether a setting such as `SuccessExitStatus=` lists a process's exit status or fatal signal. */
function isListed(definition: UnitDefinition, setting: string, how: ServiceEnd): boolean {
  const listed = definition.words('Service', setting);
  if (how.kind === 'exited') return listed.includes(String(how.status));
  return how.kind === 'signal' && (listed.includes(how.signal) || listed.includes(`SIG${how.signal}`));
}

/**
 * Whether a process ended successfully: with status 0, with one in `SuccessExitStatus=` or, for a daemon, by SIGHUP,
 * SIGINT, SIGTERM or SIGPIPE.
 */
export function isClean(definition: UnitDefinition, how: ServiceEnd, command: boolean): boolean {
  if (how.kind === 'stopped' || isListed(definition, 'SuccessExitStatus', how)) return true;
  if (how.kind === 'exited') return how.status === 0;
  return !command && ['HUP', 'INT', 'TERM', 'PIPE'].includes(how.signal);
}

/** Whether `Restart=` requires restarting a service that ended without being asked to stop. */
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
