import { COROSYNC_CONF, ConfigSyntaxError, parseCorosyncConf } from '../../../corosync/config';
import { COROSYNC_SETTINGS } from '../../../corosync/setting-support';
import { effectiveSettings } from '../../../corosync/settings';
import { entryOf } from '../../../kernel/records';
import { namesIn } from '../../../kernel/support';
import { readFileIfThere } from '../../../machine/files';
import { serviceEnvironment } from '../../../machine/systemd/commandline';
import { SYSCONFIG } from '../../../machine/systemd/sysconfig';
import { definitionOf, readUnit } from '../../../machine/unitload';
import type { CorosyncSettings } from '../../../world/corosync';
import type { TrackedScript, VrrpConfig } from '../../../world/keepalived';
import type { Machine } from '../../../world/machine';
import { parsers } from '../parsers/installed';
import { flattened, InvalidConfig, type Program, type Settings } from './program';

const { works, harmless, unsimulated } = COROSYNC_SETTINGS;
const COROSYNC_NAMES = new Set(
  namesIn(`${works} ${harmless} ${unsimulated} cluster_uuid`).map((name) => name.replace(/=.*/, '')),
);
const QUORUM_NAME = /^(provider|votes|expected_votes|two_node|wait_for_all|last_man_|auto_tie_|allow_downscale)/;

/** corosync stores any key without a complaint, but acts only on those that it knows in their section. */
function isUnread(key: string): boolean {
  const [, section, name] = /^(totem|quorum)\.([^.]+)$/.exec(key) ?? [];
  if (name === undefined) return !key.includes('.');

  return !COROSYNC_NAMES.has(name) || QUORUM_NAME.test(name) !== (section === 'quorum');
}

/** Nodes go by their names, since their positions shift when one is removed. */
function* corosyncSettings({ clusterName, nodes, entries }: CorosyncSettings): Settings {
  const nameOf = (at: number) => nodes[at]?.name ?? String(at);
  yield ['totem.cluster_name', clusterName];
  yield ['nodelist', nodes.map((_, at) => nameOf(at)).join(' ')];

  for (const [key, value] of new Map(entries.map((entry) => [entry.key, entry.value])))
    if (!isUnread(key) && !/^(totem\.cluster_(name|uuid)|nodelist\..*\.name)$/.test(key))
      yield [key.replace(/^nodelist\.node\.(\d+)\./, (_, at) => `${nameOf(Number(at))}/`), value];
}

const writtenCorosync = (machine: Machine) =>
  effectiveSettings(parseCorosyncConf(readFileIfThere(machine, COROSYNC_CONF) ?? ''));

const corosync: Program = {
  name: 'corosync',
  paths: [COROSYNC_CONF],
  error: ConfigSyntaxError,
  written: (machine) => corosyncSettings(writtenCorosync(machine)),
  ignored: (machine) =>
    writtenCorosync(machine).entries.flatMap(({ key }) => (isUnread(key) ? [[key, ''] as const] : [])),
  memory: (machine) => machine.corosync?.settings,
  loaded: (machine) => (machine.corosync ? corosyncSettings(machine.corosync.settings) : []),
};

function sysconfig(name: string): Program {
  const unit = `${name}.service`;
  const known = namesIn(entryOf(SYSCONFIG, name)?.works);

  return {
    name,
    paths: [`/etc/sysconfig/${name}`, `/etc/default/${name}`],
    written(machine) {
      const found = readUnit(machine, unit);
      const variables = found ? serviceEnvironment(machine, unit, definitionOf(found.loaded)) : {};
      return Object.entries(variables).filter(([variable]) => known.includes(variable));
    },
    memory: ({ units }) => entryOf(units, unit)?.active === 'active' && entryOf(units, unit),
    loaded: ({ units }) => Object.entries(entryOf(units, unit)?.settings ?? {}),
  };
}

function* vrrpSettings(instances: readonly VrrpConfig[], scripts: readonly TrackedScript[]): Settings {
  for (const instance of instances) {
    const settings = {
      virtual_ipaddress: instance.addresses.map(({ address, prefix }) => `${address}/${prefix}`),
      priority: instance.priority,
      interface: instance.device,
      virtual_router_id: instance.routerId,
      state: instance.startsAsMaster ? 'MASTER' : 'BACKUP',
      advert_int: instance.intervalMs / 1000,
      nopreempt: instance.preempts ? null : 'on',
      auth_pass: instance.password,
      unicast_peer: instance.peers,
      track: instance.tracks.map(({ name, weight }) => (weight ? `${name} weight ${weight}` : name)),
    };
    yield* flattened(settings, instance.name);
  }

  for (const { name, argv, intervalMs } of scripts)
    yield* flattened({ script: argv, interval: intervalMs / 1000 }, name);
}

const KEEPALIVED_CONF = '/etc/keepalived/keepalived.conf';

const keepalived: Program = {
  name: 'keepalived',
  paths: [KEEPALIVED_CONF],
  error: InvalidConfig,
  written(machine) {
    const { instances, scripts, problems } = parsers().keepalived.readConfig(machine, KEEPALIVED_CONF);
    const fatal = problems.find(({ severity }) => severity === 'fatal' || severity === 'incomplete');
    if (fatal) throw new InvalidConfig(fatal.text);

    return vrrpSettings(instances, scripts);
  },
  ignored: (machine) =>
    parsers()
      .keepalived.readConfig(machine, KEEPALIVED_CONF)
      .problems.flatMap(({ line, text }) =>
        line && /^Unknown keyword/.test(text) ? [[line.words.join(' '), text] as const] : [],
      ),
  memory: (machine) => machine.keepalived,
  loaded: ({ keepalived: daemon }) =>
    vrrpSettings(daemon?.instances.map(({ config }) => config) ?? [], daemon?.scripts ?? []),
};

export const CLUSTER_PROGRAMS = [corosync, ...['pacemaker', 'pcsd', 'sbd'].map(sysconfig), keepalived];
