import { loadConfig } from '../../corosync/problems';
import { isBefore } from '../../kernel/release';
import { invalidChronyDirectives } from '../../machine/daemons';
import { readServerConfig } from '../../programs/network/ssh/server-config';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** Errors in a daemon's configuration that an earlier release ran with. */
export interface OverlookedErrors {
  /** Those on a machine. The ones that `release` refused too aren't among them. */
  find(world: World, machine: Machine, release: string): string[];
  /** Whether a world's waiver is such an error. */
  includes(waiver: string): boolean;
}

const SHORT_KEY = /^Could only read \d+ bits.*|^key is too short/;

/** corosync's errors that the first release lacked, by the release that added them. The match is what gets waived. */
const ADDED_TO_COROSYNC: readonly (readonly [since: string, error: RegExp])[] = [
  [
    '0.1.0',
    /^parse error in config: (unknown |The Knet link mode|Not all nodes|Not appropriate|No multicast port|for a multi-link|\d+ is too many).*/,
  ],
  ['0.1.0', /^parse error in config: The (token \w+|join|consensus|merge|downcheck) timeout.*/],
  ['0.6.0', /^parse error in config: crypto_cipher & crypto_hash.*/],
  ['0.8.0', SHORT_KEY],
  ['0.8.0', /^(parse error in config: Can't open logfile|Unrecognised knet_transport).*/],
  ['0.8.0', /^Could not open (?!\/etc\/corosync\/authkey:).*/],
  ['0.8.0', /Invalid (compression model|system\.).*/],
  ['0.8.0', /Value of key "totem\.interface\.(ttl|mcastport|knet_ping_precision|knet_link_priority(?=.*"\d+" was)).*/],
];

/** corosync stops at its first error, so each waiver may uncover another. */
function corosyncWaivers(world: World, machine: Machine, release: string, waivers: string[] = []): string[] {
  const load = (...more: string[]) => loadConfig({ ...world, migration: { waivers: [...waivers, ...more] } }, machine);
  const loaded = load();
  if (loaded.kind === 'ok') return waivers;
  const { message } = loaded.problem;
  const [error] = ADDED_TO_COROSYNC.flatMap(([since, pattern]) =>
    isBefore(release, since) ? (pattern.exec(message)?.[0] ?? []) : [],
  );
  if (error !== undefined && !waivers.includes(error))
    return corosyncWaivers(world, machine, release, [...waivers, error]);
  // A daemon that runs with this very key was started by an earlier release than the one that last saved the world.
  const withKey = SHORT_KEY.test(message) ? load(message) : loaded;
  return withKey.kind === 'ok' && withKey.key === machine.corosync?.key ? [...waivers, message] : waivers;
}

export const COROSYNC_ERRORS: OverlookedErrors = {
  find: corosyncWaivers,
  includes: (waiver) => ADDED_TO_COROSYNC.some(([, error]) => error.test(waiver)),
};

/** Misspelt directives once passed by their prefix. */
const LOOSE_IN_CHRONY = /^(bind|cmd|max|min|nts|rtc)\w/i;
const LOOSE_IN_SSHD = /option: (gssapi|hostbased|kerberos|persource|rhosts|streamlocal)[a-z]+$|: terminating, /i;

export const CHRONY_ERRORS: OverlookedErrors = {
  find: (_world, machine) => invalidChronyDirectives(machine).filter((word) => LOOSE_IN_CHRONY.test(word)),
  includes: (waiver) => LOOSE_IN_CHRONY.test(waiver) && !waiver.includes(' '),
};

export const SSHD_ERRORS: OverlookedErrors = {
  find(_world, machine, release) {
    const { errors } = readServerConfig(machine);
    return isBefore(release, '0.8.0') || errors.every((error) => LOOSE_IN_SSHD.test(error)) ? errors : [];
  },
  includes: (waiver) => /^\/.*( line \d+: |: terminating, )/.test(waiver),
};
