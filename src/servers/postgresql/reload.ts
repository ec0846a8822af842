/** What SIGHUP does. The settings and pg_hba.conf are read apart, so that a mistake in one spares the other. */
import { setEntry } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { ServerStartError } from '../sql/server';
import { readAssignments, readRules } from './config';
import { Instance } from './instance';
import { AUTO_CONF } from './paths';
import type { Postmaster } from './postmaster';
import { RECEIVER_TERMINATED, stopReceiver } from './recovery';
import { canonical, DEFAULTS, NEED_RESTART, problemWith, unsimulatedIn } from './settings';
import { announceStandbys } from './synchronous';

/** These are fixed at the start. */
const PATHS = ['config_file', 'hba_file', 'data_directory'];

/** Undefined if the file is unusable. The log then has the reason, followed by `consequence`. */
function tryReading<T>(instance: Instance, consequence: string, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    instance.log(error.message.replace(/FATAL: .*/, () => `LOG:  ${consequence}`));
    return undefined;
  }
}

/** A setting with a bad value, or one that needs a restart, keeps its old value. */
function reloadedSettings(machine: Machine, instance: Instance): Postmaster['settings'] {
  const { owner, overrides, settings: old } = instance.server;
  const path = instance.setting('config_file');
  const hasErrors = `configuration file "${path}" contains errors`;
  const written = tryReading(instance, `${hasErrors}; no changes were applied`, () =>
    [path, `${instance.setting('data_directory')}/${AUTO_CONF}`].flatMap((file) => [
      ...readAssignments(machine, file, owner),
    ]),
  );
  if (!written) return old;

  const settings: Record<string, string> = Object.fromEntries(PATHS.map((name) => [name, instance.setting(name)]));
  const values = written.map(([name, { value }]) => [name, value] as const);
  let isPartial = false;
  for (const [name, value] of new Map([...Object.entries(DEFAULTS), ...values, ...Object.entries(overrides)])) {
    if (Object.hasOwn(old, name)) setEntry(settings, name, instance.setting(name));
    if (PATHS.includes(name) || canonical(name, value) === instance.setting(name)) continue;

    const isFixed = NEED_RESTART.includes(name);
    const problem =
      problemWith(name, value) ?? (isFixed && `parameter "${name}" cannot be changed without restarting the server`);
    instance.log(`LOG:  ${problem || `parameter "${name}" changed to "${value}"`}`);
    if (problem) isPartial = true;
    else setEntry(settings, name, canonical(name, value));
  }
  if (isPartial) instance.log(`LOG:  ${hasErrors}; unaffected changes were applied`);
  return settings;
}

export function reload(world: World, machine: Machine, server: Postmaster): void {
  const instance = new Instance(world, machine, server);
  instance.log('LOG:  received SIGHUP, reloading configuration files');

  const settings = reloadedSettings(machine, instance);
  const changed = Object.entries(settings).filter(([name, value]) => value !== instance.setting(name));
  for (const message of unsimulatedIn(Object.fromEntries(changed))) instance.log(`WARNING:  ${message}`);

  const rules = tryReading(instance, 'pg_hba.conf was not reloaded', () =>
    readRules(machine, instance.setting('hba_file'), server.owner),
  );
  announceStandbys(instance, () => instance.update({ settings, rules: rules ?? server.rules }));

  if (changed.some(([name]) => name.startsWith('primary_')))
    stopReceiver(instance, `LOG:  WAL receiver process shutdown requested\n${RECEIVER_TERMINATED}`);
  // Each is set again from the new settings.
  for (const timer of ['reconnect', 'replay', 'archive'] as const) instance.stopTimer(timer);
  instance.wake();
}
