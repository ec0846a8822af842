/** Decides what a running daemon makes of its corosync.conf, without changing anything. */
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { World } from '../world/world';
import { cryptoProblem, keyDigest } from './authkey';
import { COROSYNC_CONF, type CorosyncConfig, sectionsOf, setValue, valueUnder } from './config';
import type { Subsystem } from './journal';
import { addressProblem, linkProblem, type Reading } from './link-problems';
import { logfileProblem, loggingProblem } from './logging-problems';
import { settingsWithNodeIds } from './node-ids';
import type { CorosyncMachine } from './nodes';
import { readConfigFile } from './problems';
import { addressOf, findLocalNode } from './ring-addresses';
import { totemProblem } from './totem-problems';

type LogLine = readonly [Subsystem, string];

interface ReloadPlan {
  /** The changed keys that keep their values until a restart. */
  readonly fixedKeys: readonly string[];
  /** Empty if the daemon accepts the file. */
  readonly errors: readonly LogLine[];
  /** Null if the file can't be parsed. */
  readonly read: { settings: CorosyncSettings; local: CorosyncNode | null; key: string | null } | null;
}

/** In the order in which corosync checks them. */
const FIXED_KEYS = [
  ['totem', 'version'],
  ['totem', 'threads'],
  ['totem', 'ip_version'],
  ['totem', 'rrp_mode'],
  ['totem', 'netmtu'],
  ['totem', 'cluster_name'],
  ['totem', 'transport'],
  ['quorum', 'provider'],
] as const;

export function planReload(world: World, machine: CorosyncMachine): ReloadPlan {
  const config = readConfigFile(machine, COROSYNC_CONF);
  if (typeof config === 'string')
    return { fixedKeys: [], errors: [['CFG', `Unable to reload config file: ${config}`]], read: null };

  const before = plain(machine.corosync.settings);
  const fixedKeys = restoreFixedKeys(config, before);
  const settings = settingsWithNodeIds(world, machine, config);
  settings.transport = before.transport;
  settings.clusterName = before.clusterName;
  if (loggingProblem(config) ?? logfileProblem(machine, settings.logging)) settings.logging = before.logging;

  const local = findLocalNode(world, machine, settings);
  const errors = refusal({ world, machine, config, settings, local }, before);
  return { fixedKeys, errors, read: { settings, local, key: keyDigest(machine, config, settings) } };
}

/** Gives the keys that need a restart their running values, and returns those that the file had changed. */
function restoreFixedKeys(config: CorosyncConfig, { entries }: CorosyncSettings): string[] {
  return FIXED_KEYS.flatMap(([section, name]) => {
    const key = `${section}.${name}`;
    const running = entries.findLast((entry) => entry.key === key)?.value;
    if ((valueUnder(config, [section], name) ?? running) === running) return [];

    for (const each of sectionsOf(config, section)) setValue(each, name, running);
    return key;
  });
}

function refusal(reading: Reading, before: CorosyncSettings): LogLine[] {
  const { machine, config, settings, local } = reading;
  const links = 'Cannot configure new interface definitions';

  const unusable = addressProblem(reading);
  if (unusable !== null) return [['CFG', `${links}: ${unusable}`]];

  const changed = changedLink(reading, before);
  if (changed !== null) {
    const why =
      'To reconfigure an interface it must be deleted and recreated. A working interface needs to be available to corosync at all times';
    return [
      ['TOTEM', `${changed} Internal value was NOT changed.`],
      ['CFG', `${links}: ${why}`],
    ];
  }

  const crypto = cryptoProblem(machine, config, settings);
  if (crypto !== null) return [['CFG', `Crypto configuration is not valid: ${crypto}`]];

  const invalid = (local && linkProblem(reading)) ?? totemProblem(config, settings);
  return invalid === null ? [] : [['CFG', `Configuration is not valid: ${invalid}`]];
}

/** The transport and the addresses of an existing link can't change. */
function changedLink({ world, machine, settings }: Reading, before: CorosyncSettings): string | null {
  for (const [number, { transport }] of Object.entries(before.totem.interfaces)) {
    if ((entryOf(settings.totem.interfaces, number)?.transport ?? transport) !== transport)
      return `New config has different knet transport for link ${number}.`;

    for (const { nodeId, addresses } of settings.nodes) {
      const from = runningAddress(machine as CorosyncMachine, nodeId, number);
      const to = addressOf(world, machine.name, entryOf(addresses, number));
      if (from && to && from !== to)
        return `new config has different address for link ${number} (addr changed from ${from} to ${to}).`;
    }
  }
  return null;
}

function runningAddress({ corosync }: CorosyncMachine, nodeId: number, link: string): string | undefined {
  if (nodeId === corosync.nodeId) return entryOf(corosync.localAddresses, link);
  return entryOf(corosync.links[nodeId], link)?.remoteAddress;
}
