import { memoize } from '../../kernel/memoize';
import type { Machine } from '../../world/machine';
import { type HttpdConfig, readConfig } from './config';
import { ConfigInputs, hasSameAnswers, type Lookup } from './config-inputs';

interface Slot {
  latest?: { readonly config: HttpdConfig; readonly lookups: readonly Lookup[] };
}

const slotOf = memoize((_key: string): Slot => ({}));

/** As `loadConfig`, for monitors, which read the same files again and again. Callers share the result and must not change it. */
export function cachedConfig(machine: Machine, path: string, defines: readonly string[]): HttpdConfig {
  const slot = slotOf(JSON.stringify([machine.name, machine.distribution, path, defines]));
  if (slot.latest && hasSameAnswers(machine, slot.latest.lookups)) return slot.latest.config;

  const inputs = new ConfigInputs(machine);
  const { root, pidFile } = inputs.flavour;
  const config = readConfig(inputs, path, { root, pidFile, defines });

  slot.latest = { config, lookups: inputs.lookups };
  return config;
}
