/** Reads keepalived.conf as a whole. */
import { findUser } from '../../../machine/accounts';
import type { Keepalived, SyncGroup, VrrpConfig, VrrpTrack } from '../../../world/keepalived';
import type { Machine } from '../../../world/machine';
import { notifyKeywords, resolveCommand } from './commands';
import type { Context } from './context';
import { readTrackedFile } from './files';
import { readInstance } from './instance';
import { GLOBAL, GROUP, TOP_LEVEL } from './keywords';
import { IncompleteLine, Parser, type Problem } from './parser';
import { readLines } from './source';
import { readProcess, readScript, trackKeywords } from './tracks';

export const CONFIG_PATH = '/etc/keepalived/keepalived.conf';

export interface Config extends Pick<Keepalived, 'groups' | 'scripts' | 'processes' | 'files'> {
  readonly instances: VrrpConfig[];
  readonly problems: readonly Problem[];
  readonly unsimulated: readonly string[];
}

export function readConfig(machine: Machine, path: string): Config {
  const parser = new Parser(readLines(machine, path));
  const context: Context = {
    machine,
    parser,
    instances: [],
    groups: [],
    scripts: [],
    processes: [],
    files: [],
    trackable: [],
    deferred: [],
    version: 2,
    multicastGroup: '224.0.0.18',
  };
  const by = (reader: Problem['reader'], read: (context: Context) => void) => () => {
    parser.reader = reader;
    read(context);
  };
  const blocks = {
    global_defs: by('parent', readGlobals),
    vrrp_instance: by('vrrp', readInstance),
    vrrp_script: by('vrrp', readScript),
    vrrp_track_process: by('vrrp', readProcess),
    track_file: by('vrrp', readTrackedFile),
    vrrp_track_file: by('vrrp', readTrackedFile),
    vrrp_sync_group: by('vrrp', readGroup),
  };
  try {
    parser.file(blocks, TOP_LEVEL);
    if (context.lacksDevice) parser.report('Non-existent interface specified in configuration', 'fatal');
    else for (const check of context.deferred) check();
  } catch (error) {
    if (!(error instanceof IncompleteLine)) throw error;
    parser.report(error.message, 'incomplete');
  }
  const { instances, groups, processes, files } = context;
  if (instances.some(({ accepts }) => !accepts))
    parser.report('use_vmac or no_accept/strict specified, but no firewall configured - using nftables', 'note');
  const scripts = keepUsableScripts(context);
  return {
    instances,
    groups,
    processes,
    files,
    scripts,
    problems: parser.problems,
    unsimulated: [...parser.unsimulated].map((what) => `${what} in ${path}`),
  };
}

function readGlobals(context: Context): void {
  const { parser, machine } = context;
  const checkInterval = () =>
    parser.decimal(0.000001, 4294.967295, `${parser.value(0)} '${parser.value()}' is invalid`);
  const keywords = {
    script_user() {
      context.scriptUser = parser.value();
      if (!findUser(machine, context.scriptUser)) parser.report('Error setting global script uid/gid');
    },
    enable_script_security: () => (context.hasScriptSecurity = true),
    vrrp_strict: () => (context.isStrict = true),
    vrrp_version: () => (context.version = parser.number(2, 3, 'VRRP Error: Version must be either 2 or 3') ?? 2),
    vrrp_mcast_group4: () => (context.multicastGroup = parser.value()),
    vrrp_garp_interval: checkInterval,
    vrrp_gna_interval: checkInterval,
  };
  parser.block(keywords, GLOBAL);
}

function readGroup(context: Context): void {
  const { parser, instances, groups } = context;
  const name = parser.value();
  const group: SyncGroup = { name, members: [], notify: [], state: 'INIT' };
  const listed: string[] = [];
  const tracks: VrrpTrack[] = [];
  let allowsWeights = false;
  const keywords = {
    group: () => parser.list(() => listed.push(...parser.words)),
    sync_group_tracking_weight: () => (allowsWeights = true),
    global_tracking: () => (allowsWeights = true),
    ...trackKeywords(context, name, tracks),
    ...notifyKeywords(context, group.notify),
  };
  parser.block(keywords, GROUP);
  groups.push(group);
  context.deferred.push(() => {
    for (const member of listed) {
      const instance = instances.find((each) => each.name === member);
      if (!instance) parser.report(`Virtual router ${member} specified in sync group ${name} doesn't exist - ignoring`);
      if (!instance || groups.some(({ members }) => members.includes(member))) continue;
      const ignored = instance.tracks.filter(({ weight }) => weight !== 0 && !allowsWeights);
      for (const track of ignored)
        parser.report(`(${member}) ignoring tracked ${track.kind} ${track.name} with weights due to SYNC group`);
      instance.tracks = [...instance.tracks.filter((track) => !ignored.includes(track)), ...tracks];
      group.members.push(member);
    }
    if (group.members.length === 1)
      parser.report(`Sync group ${name} has only 1 virtual router(s) - this probably isn't what you want`);
  });
}

/** Drops the scripts that can't run, and returns the tracked ones that are left. An instance goes on without them. */
function keepUsableScripts(context: Context): Config['scripts'] {
  const { parser, instances, groups } = context;
  const scripts = context.scripts.filter((script) => {
    const isUsed = instances.some(({ tracks }) =>
      tracks.some(({ kind, name }) => kind === 'script' && name === script.name),
    );
    if (!isUsed) parser.report(`Warning - script ${script.name} is not used`, 'note');
    return isUsed && resolveCommand(context, script, script.name);
  });
  for (const instance of instances)
    instance.tracks = instance.tracks.filter(
      ({ kind, name }) => kind !== 'script' || scripts.some((script) => script.name === name),
    );
  const owners = [...instances, ...groups];
  for (const owner of owners) owner.notify = owner.notify.filter((script) => resolveCommand(context, script));
  if (!context.hasScriptSecurity && (scripts.length > 0 || owners.some(({ notify }) => notify.length > 0)))
    parser.report('SECURITY VIOLATION - scripts are being executed but script_security not enabled.', 'insecure');
  return scripts;
}
