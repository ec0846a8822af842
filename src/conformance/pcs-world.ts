import { removeFileIfThere, writeFile } from '../machine/files';
import { knownPackage, placePackage } from '../machine/packages/install';
import { offerPackages } from '../programs/families';
import type { Program, ProgramTable } from '../shell/process';
import { testWorld } from '../shell/testing';
import { allCommands, familyLoader } from '../simulation/families';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';

let loading: Promise<ProgramTable> | undefined;

/** What can be typed. Once it is there, the packages of all families are known. */
export function recordingPrograms(): Promise<ProgramTable> {
  loading ??= loadPrograms();
  return loading;
}

async function loadPrograms(): Promise<ProgramTable> {
  const { programs } = await allCommands();
  await offerPackages();
  // The agents of what is installed there can be run, as in a simulation.
  await familyLoader.missing(recordingWorld(programs));
  return programs;
}

/** The moment at which the recordings' clock stood still. */
const RECORDED_AT = Date.UTC(2024, 2, 1, 12, 0, 0);

/** What else the Debian 13 machine had. It matters because pcs 0.12 has every new resource validated by its agent. */
const ON_DEBIAN_13 = [
  'nfs-utils',
  'fence-virt',
  'fence-agents-ipmilan',
  'fence-agents-kdump',
  'fence-agents-scsi',
  'fence-agents-virsh',
];

const LOCK_DAEMON = '/usr/bin/lvmlockd';

/** The machine of the recordings: `node1`, as root, no cluster daemon running. */
export function recordingWorld(table: ProgramTable, tools?: ToolSetName): World {
  const world = testWorld(table);
  if (tools === 'current') world.tools = tools;
  world.epoch = RECORDED_AT;
  const { node1 } = world.machines;
  if (!node1) return world;
  // The recording machine's own name wasn't in its /etc/hosts.
  node1.hostname = 'recorder';
  const time = RECORDED_AT;
  writeFile(node1, '/etc/hosts', '127.0.0.1 localhost\n', { time });
  // Agents that were asked to look at their own parameters ran there; a web server was installed.
  const installed = ['pacemaker', 'resource-agents', 'httpd-core', 'fence-agents-apc', 'fence-agents-ilo2'];
  for (const name of tools === 'current' ? [...installed, ...ON_DEBIAN_13] : installed) {
    const entry = knownPackage(node1, name);
    if (entry) placePackage(node1, entry, { time });
  }
  // The test world has every program, but an agent found this one missing there.
  removeFileIfThere(node1, LOCK_DAEMON, time);
  const noHosts = JSON.stringify({ format_version: 1, data_version: 0, known_hosts: {} });
  writeFile(node1, '/var/lib/pcsd/known-hosts', noHosts, { time, mode: 0o600, makeParents: true });
  return world;
}

/**
 * The recordings' machine ran Debian, whose Pacemaker lacks CentOS's defaults, such as its stickiness. The test world has
 * CentOS's files, in which agents find their servers, so only commands that run no agent get this.
 */
export function withDebianDefaults(world: World): World {
  const { node1 } = world.machines;
  if (node1) world.machines.node1 = { ...node1, distribution: 'debian-12' };
  return world;
}

/** The program of a name, loaded; undefined where the simulator has none. */
export async function programOf(name: string): Promise<Program | undefined> {
  const programs = await recordingPrograms();
  const entry = Object.hasOwn(programs, name) ? programs[name] : undefined;
  return entry !== undefined && typeof entry === 'object' ? entry.load() : entry;
}
