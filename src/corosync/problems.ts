/** Validates corosync.conf before the daemon starts, with corosync's own error messages. */
import { lookup, normalizePath, readFileIfThere } from '../machine/files';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { cryptoProblem, keyDigest } from './authkey';
import { COROSYNC_CONF, type CorosyncConfig, sectionsOf, valueUnder } from './config';
import { addressProblem, linkProblem } from './link-problems';
import { logfileProblem, loggingProblem } from './logging-problems';
import { settingsWithNodeIds } from './node-ids';
import { BadLine, readAsDaemon } from './reader';
import { findLocalNode } from './ring-addresses';
import { totemProblem, transportProblem } from './totem-problems';
import { valueProblem } from './value-problems';

/** An error that makes corosync.conf unusable. */
export interface ConfigProblem {
  message: string;
  /** The source location in corosync's exit message. Null for an error that is printed before logging is set up. */
  exitsAt: string | null;
  status: number;
  /** They say where the error is logged. Absent if the file can't be parsed. */
  settings?: CorosyncSettings;
}

/** How corosync exits in each stage of reading its configuration. */
const EXITS = {
  parser: { exitsAt: null, status: 8 },
  logging: { exitsAt: null, status: 7 },
  stateDirectory: { exitsAt: 'main.c:1411', status: 16 },
  reading: { exitsAt: 'main.c:1417', status: 8 },
  validation: { exitsAt: 'main.c:1445', status: 8 },
  priority: { exitsAt: 'main.c:1487', status: 8 },
} as const;

export type LoadedConfig =
  | { kind: 'ok'; config: CorosyncConfig; settings: CorosyncSettings; localNode: CorosyncNode; key: string | null }
  | { kind: 'problem'; problem: ConfigProblem };

/** Returns the parsed file, or the parser's error. */
export function readConfigFile(machine: Machine, path: string, folder = '/'): CorosyncConfig | string {
  const text = readFileIfThere(machine, normalizePath(path, folder));
  if (text === undefined) return `Can't read file ${path}: No such file or directory`;

  try {
    return readAsDaemon(text, (key, value) => valueProblem(machine, key, value));
  } catch (error) {
    if (!(error instanceof BadLine)) throw error;
    return `parser error: ${path}:${error.line}: ${error.message}`;
  }
}

/** Reads and checks the configuration of a machine as its daemon does at start (and `corosync -t`). */
export function loadConfig(world: World, machine: Machine, path = COROSYNC_CONF, folder = '/'): LoadedConfig {
  const config = readConfigFile(machine, path, folder);
  if (typeof config === 'string') return { kind: 'problem', problem: { message: config, ...EXITS.parser } };

  const settings = settingsWithNodeIds(world, machine, config);
  const local = findLocalNode(world, machine, settings);
  const reading = { world, machine, config, settings, local };
  const findings = [
    [loggingProblem(config), EXITS.logging],
    [logfileProblem(machine, settings.logging), EXITS.logging],
    [stateDirectoryProblem(machine, config), EXITS.stateDirectory],
    [transportProblem(config), EXITS.reading],
    [addressProblem(reading), EXITS.reading],
    [cryptoProblem(machine, config, settings), EXITS.reading],
    [linkProblem(reading), EXITS.validation],
    [totemProblem(config, settings), EXITS.validation],
    [priorityProblem(config), EXITS.priority],
  ] as const;

  for (const [message, exit] of findings) {
    if (message !== null) return { kind: 'problem', problem: { message, ...exit, settings } };
  }
  return { kind: 'ok', config, settings, localNode: local as CorosyncNode, key: keyDigest(machine, config, settings) };
}

function stateDirectoryProblem(machine: Machine, config: CorosyncConfig): string | null {
  const path = valueUnder(config, ['system'], 'state_dir');
  if (path === undefined || lookup(machine, normalizePath(path, '/'))?.kind === 'directory') return null;

  return `Cannot chdir to state directory ${path}. No such file or directory`;
}

function priorityProblem(config: CorosyncConfig): string | null {
  const priority = valueUnder(config, ['system'], 'priority') ?? 'max';
  return /^(max|min|[+-]?\d+)$/.test(priority) ? null : `Priority value ${priority} is invalid`;
}

/** Returns warnings about settings that corosync accepts but discourages. */
export function configWarnings({ entries, nodes }: CorosyncSettings): string[] {
  const has = (pattern: RegExp) => entries.some(({ key }) => pattern.test(key));

  const warnings: string[] = [];
  if (has(/^totem\.interface\.\d+\.member\./) && nodes.length > 0)
    warnings.push('member section is used together with nodelist. Members ignored.');
  if (has(/^totem\.interface\.\d+\.bindnetaddr$/) && nodes.length > 0)
    warnings.push('interface section bindnetaddr is used together with nodelist. Nodelist one is going to be used.');
  if (has(/^totem\.nodeid$/))
    warnings.push(
      'nodeid in totem section is deprecated and ignored. Nodelist (or autogenerated) nodeid is going to be used.',
    );

  return warnings.length > 0 ? [...warnings, 'Please migrate config file to nodelist.'] : [];
}

/** Whether corosync accepts this configuration, and then crashes on it. */
export function isCrashing(config: CorosyncConfig): boolean {
  const version = valueUnder(config, ['totem'], 'config_version') ?? '0';
  return !/^[+-]?\d+$/.test(version) || hasEmptyNode(config);
}

export const hasEmptyNode = (config: CorosyncConfig): boolean =>
  sectionsOf(sectionsOf(config, 'nodelist')[0], 'node').some(({ values }) => values.length === 0);
