import { profileOf } from '../../../machine/distribution/profile';
import { readFileIfThere } from '../../../machine/files';
import { startArguments, unitEnvironment } from '../../../machine/systemd/daemon-settings';
import { LenientRegExp } from '../../../text/regex/bounded-regexp';
import type { Machine } from '../../../world/machine';
import type { SbdState } from '../../../world/sbd';
import { LETTERS, USAGE } from './usage';

/** Where the daemon is configured. */
export function configPath(machine: Machine): string {
  return profileOf(machine).sbd.config;
}

/** The assignments of the configuration as they are written, which is how pcs shows and copies them. */
export function readAssignments(machine: Machine): Map<string, string> {
  const lines = (readFileIfThere(machine, configPath(machine)) ?? '').split('\n');
  const found = lines.flatMap((line) => {
    const [, name, value = ''] = /^\s*(SBD_\w+)=(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value.trim()] as const];
  });
  return new Map(found);
}

/** The assignments of the configuration, quotes taken off. */
export const readConfig = (machine: Machine): Map<string, string> =>
  new Map([...readAssignments(machine)].map(([name, value]) => [name, value.replace(/^(["'])(.*)\1$/, '$2')]));

export interface SbdSettings {
  /** The node's name in the slots. */
  readonly node: string;
  readonly disks: readonly string[];
  /** Null: none is used. */
  readonly watchdog: string | null;
  readonly watchesPacemaker: boolean;
  readonly watchdogMs: number;
  /** Only a machine that went down cleanly comes back by itself. */
  readonly cleanOnly: boolean;
  /** How long the start waits, in ms: `yes` stands for the time that a message needs. */
  readonly delay: number | 'message';
  readonly timeoutAction: SbdState['timeoutAction'];
  /** What the daemon prints if it refuses these settings. */
  readonly refusal: string | undefined;
  /** What is configured but has no effect here. */
  readonly unsimulated: readonly string[];
}

export const disksIn = (value: string): string[] =>
  value
    .split(';')
    .map((device) => device.trim())
    .filter((device) => device !== '');

const TIMEOUT_ACTION = /^(((no)?flush|reboot|off|crashdump)(,|$))*$/;

const FAILED = 'sbd failed; please check the logs.';
const SYNC_NEEDS_PACEMAKER =
  'Set SBD_PACEMAKER=yes to allow resource startup syncing. Otherwise explicitly set SBD_SYNC_RESOURCE_STARTUP=no if to intentionally disable.';

/** Options without a value may share one dash. */
const hasOption = (options: string, letter: string) => new LenientRegExp(`(?<!\\S)-[PWRTvZ]*${letter}`).test(options);

/** The first letter that is no option. The rest of a word is the value of an option that takes one. */
function unknownOption(words: readonly string[]): string | undefined {
  for (const word of words.filter((each) => /^-[^-]/.test(each))) {
    for (const letter of word.slice(1)) {
      if (!LETTERS.includes(letter)) return letter;
      if (LETTERS.includes(`${letter}:`)) break;
    }
  }
  return undefined;
}

function refusalOf(words: readonly string[], action: string, syncsBlindly: boolean): string | undefined {
  const unknown = unknownOption(words);
  if (unknown !== undefined) return `/usr/sbin/sbd: invalid option -- '${unknown}'\n${USAGE.trimEnd()}`;

  if (!TIMEOUT_ACTION.test(action)) return `Failed to parse timeout-action "${action}".\n${FAILED}`;
  return syncsBlindly ? `${SYNC_NEEDS_PACEMAKER}\n${FAILED}` : undefined;
}

/** The daemon reads no file: it gets all of its settings from its unit. */
export function sbdSettings(machine: Machine): SbdSettings {
  const config = new Map(Object.entries(unitEnvironment(machine, 'sbd.service')));
  const delay = config.get('SBD_DELAY_START')?.toLowerCase() ?? 'no';
  const words = startArguments(machine, 'sbd.service');
  const options = words.join(' ');
  const values = (letter: string) =>
    [...options.matchAll(new LenientRegExp(`(?:^|\\s)-${letter}\\s*(\\S+)`, 'g'))].map(([, value = '']) => value);
  const isOn = (name: string) => !/^(no?|false|off|0)$/i.test(config.get(name) ?? '');
  // -P and -W enable when given once and disable when given twice, whatever the variables say.
  const toggled = (letter: string) => {
    const { length } = [...(options.match(/(?<!\S)-[PWvRT]+(?!\S)/g) ?? []).join('')].filter((each) => each === letter);
    return length === 0 ? undefined : length % 2 === 1;
  };
  const watchdog = values('w').at(-1) ?? (config.get('SBD_WATCHDOG_DEV') || '/dev/watchdog');
  const action = values('r').at(-1) ?? config.get('SBD_TIMEOUT_ACTION') ?? '';
  const startMode = values('S').at(-1) ?? config.get('SBD_STARTMODE');
  const watchesPacemaker = toggled('P') ?? isOn('SBD_PACEMAKER');
  const syncsStartup = isOn('SBD_SYNC_RESOURCE_STARTUP');
  return {
    node: values('n').at(-1) ?? machine.hostname,
    disks: [...new Set([...disksIn(config.get('SBD_DEVICE') ?? ''), ...values('d')])],
    watchdog: watchdog === '/dev/null' || toggled('W') === false ? null : watchdog,
    watchesPacemaker,
    watchdogMs: 1000 * (Number(config.get('SBD_WATCHDOG_TIMEOUT')) || 5),
    cleanOnly: startMode === 'clean' || startMode === '1',
    delay: /^(y|yes|true|on|1)$/.test(delay) ? 'message' : 1000 * (Number(delay.replace(/s$/, '')) || 0),
    timeoutAction: action.includes('off') ? 'off' : action.includes('crashdump') ? 'crashdump' : 'reboot',
    refusal: refusalOf(words, action, syncsStartup && !watchesPacemaker),
    unsimulated: [...'vZCFIst5']
      .filter((letter) => hasOption(options, letter))
      .map((letter) => `-${letter} in SBD_OPTS`),
  };
}
