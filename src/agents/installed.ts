import { entryOf } from '../kernel/records';
import { peekInode, realPath } from '../machine/files';
import { md5 } from '../machine/md5';
import { descriptionOf } from '../machine/systemd/state';
import { unitFileNames } from '../machine/unitload';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import { agentOfKey, keyAt } from './files/program';
import { agentScripts } from './files/scripts';
import { hasInitScript, INIT_SCRIPTS } from './lsb';
import { scriptPath } from './ocf/script';

const FOLDER = '/usr/lib/ocf/resource.d';

function entries(machine: Machine, path: string): [string, Inode][] {
  const directory = peekInode(machine, path);
  if (directory?.kind !== 'directory') return [];
  return Object.entries(directory.entries).sort(([first], [second]) => (first < second ? -1 : 1));
}

/** Providers of OCF agents: the folders. */
export function ocfProviders(machine: Machine): string[] {
  return entries(machine, FOLDER)
    .filter(([name, inode]) => inode.kind === 'directory' && !name.startsWith('.'))
    .map(([name]) => name);
}

/** The executable files in a folder whose names fit, and the links to such files. */
function programsIn(machine: Machine, folder: string, names: RegExp): string[] {
  return entries(machine, folder)
    .filter(([name, entry]) => {
      if (!names.test(name)) return false;

      const inode = entry.kind === 'symlink' ? peekInode(machine, `${folder}/${name}`) : entry;
      return inode?.kind === 'file' && (inode.mode & 0o111) !== 0;
    })
    .map(([name]) => name);
}

/** Agents of a provider: the programs in its folder that aren't hidden. */
export function ocfTypes(machine: Machine, provider: string): string[] {
  return programsIn(machine, `${FOLDER}/${provider}`, /^[^.]/);
}

export function initScripts(machine: Machine): string[] {
  return entries(machine, INIT_SCRIPTS)
    .map(([name]) => name)
    .filter((name) => hasInitScript(machine, name));
}

/** Fence agents: programs of that name. */
export function fenceTypes(machine: Machine): string[] {
  return programsIn(machine, '/usr/sbin', /^fence_/);
}

/** Units that can be resources, as pacemaker lists them: services without their suffix, others with it. */
export function unitTypes(machine: Machine): string[] {
  const names = unitFileNames(machine)
    .filter((name) => /\.(service|socket|mount|timer|path)$/.test(name))
    .map((name) => name.replace(/\.service$/, ''));
  return [...new Set(names)].sort();
}

/** What a unit file says that it is; undefined: there is no such unit. */
export function unitPurpose(machine: Machine, type: string): string | undefined {
  const name = /\.(service|socket|mount|timer|path|target)$/.test(type) ? type : `${type}.service`;
  const file = name.replace(/@[^.]+\./, '@.');
  return unitFileNames(machine).some((each) => each === name || each === file)
    ? descriptionOf(machine, name)
    : undefined;
}

/** MD5 of the scripts that earlier releases installed, which the worlds they saved still hold. */
const FORMER_SCRIPTS: Readonly<Record<string, readonly string[]>> = {
  'heartbeat/Dummy': [
    'f0e13704e820a97e82d0e7c99acfac14',
    '0b50830bf539ab1046854b30ae03529f',
    '574a2e0ebc9d8247ef87807abef3851f',
  ],
  'heartbeat/Stateful': [
    '50a8e0e45cb07ae7b7c69ba06fe3c991',
    '138cea6646bed1af738e6668aab03de1',
    '492cd45b15e79eabbdb6ae8359b13dd1',
    '7948c94316a980d044c4d53781740cb5',
    '7fb87fc6e2238be2d690e7fec9f76b27',
  ],
  'pacemaker/Stateful': [
    '058b1e52092f4a7483791cbd87a0204d',
    '138cea6646bed1af738e6668aab03de1',
    '35fd6b8b3ff811f8e0a37bbe1f7a24d4',
    'a88db9a851ade7202c3b086a5c244f4c',
    '28da0fa8d184b1c9b36d7eea6247b7a2',
  ],
  'pacemaker/Dummy': [
    'c39e8594c4ebcb6e6be36b614d48b4f8',
    'd6668ee021b464eabf4ddca9f410bff9',
    '8bb97f4ac9d92e43677888727e39eb66',
  ],
};

function isPackagedText(agent: string, text: string): boolean {
  return text === entryOf(agentScripts, agent) || (entryOf(FORMER_SCRIPTS, agent)?.includes(md5(text)) ?? false);
}

/** An agent whose file isn't the packaged one: only it can say what it is. */
export function isOwnScript(machine: Machine, provider: string, type: string): boolean {
  const file = peekInode(machine, scriptPath(provider, type));
  if (file?.kind !== 'file' || (file.mode & 0o111) === 0) return false;
  return !agentOfKey(file.program ?? '') && !isPackagedText(`${provider}/${type}`, file.content);
}

/** The packaged agent that an agent's file is a copy of, or a link to. Any other file stands for its own name. */
export function originOf(machine: Machine, provider: string, type: string): { provider: string; type: string } {
  const path = scriptPath(provider, type);
  const file = peekInode(machine, path);
  if (file?.kind !== 'file' || file.program === undefined) return { provider, type };

  const isLink = peekInode(machine, path, { follow: false })?.kind === 'symlink';
  return agentOfKey(keyAt(file.program, isLink ? realPath(machine, path) : path)) ?? { provider, type };
}

/** A fence agent of the administrator's own: a script, or a packaged agent under a new name. */
export function isOwnFenceAgent(machine: Machine, type: string): boolean {
  const file = peekInode(machine, `/usr/sbin/${type}`);
  return file?.kind === 'file' && (file.mode & 0o111) !== 0 && file.program !== type;
}

/** Resource agents of the administrator's own. */
export function ownScripts(machine: Machine): { provider: string; type: string }[] {
  return ocfProviders(machine).flatMap((provider) =>
    ocfTypes(machine, provider)
      .filter((type) => isOwnScript(machine, provider, type))
      .map((type) => ({ provider, type })),
  );
}
