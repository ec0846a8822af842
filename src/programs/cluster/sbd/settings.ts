import { profileOf } from '../../../machine/distribution/profile';
import { readFileIfThere } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import type { SbdState } from '../../../world/sbd';

/** Where the daemon is configured. */
export function configPath(machine: Machine): string {
  return profileOf(machine).sbd.config;
}

/** The assignments of the configuration, quotes taken off. */
export function readConfig(machine: Machine): Map<string, string> {
  const lines = (readFileIfThere(machine, configPath(machine)) ?? '').split('\n');
  const found = lines.flatMap((line) => {
    const [, name, value = ''] = /^\s*(SBD_\w+)=(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value.trim().replace(/^(["'])(.*)\1$/, '$2')] as const];
  });
  return new Map(found);
}

export interface SbdSettings {
  /** The node's name in the slots. */
  readonly node: string;
  readonly disks: readonly string[];
  readonly watchdog: string;
  readonly watchdogMs: number;
  /** Only a machine that went down cleanly comes back by itself. */
  readonly cleanOnly: boolean;
  /** How long the start waits, in ms: `yes` stands for the time that a message needs. */
  readonly delay: number | 'message';
  readonly timeoutAction: SbdState['timeoutAction'];
}

export const disksIn = (value: string): string[] => value.split(/[;\s]+/).filter((device) => device !== '');

export function sbdSettings(machine: Machine): SbdSettings {
  const config = readConfig(machine);
  const delay = config.get('SBD_DELAY_START')?.toLowerCase() ?? 'no';
  const action = config.get('SBD_TIMEOUT_ACTION') ?? '';
  return {
    node: /(?:^|\s)-n\s*(\S+)/.exec(config.get('SBD_OPTS') ?? '')?.[1] ?? machine.hostname,
    disks: disksIn(config.get('SBD_DEVICE') ?? ''),
    watchdog: config.get('SBD_WATCHDOG_DEV') || '/dev/watchdog',
    watchdogMs: 1000 * (Number(config.get('SBD_WATCHDOG_TIMEOUT')) || 5),
    cleanOnly: config.get('SBD_STARTMODE') === 'clean',
    delay: /^(yes|true|1)$/.test(delay) ? 'message' : 1000 * (Number(delay) || 0),
    timeoutAction: action.includes('off') ? 'off' : action.includes('crashdump') ? 'crashdump' : 'reboot',
  };
}
