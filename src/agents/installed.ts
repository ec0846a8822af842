import { peekInode, realPath } from '../machine/files';
import { descriptionOf } from '../machine/systemd/state';
import { unitFileNames } from '../machine/unitload';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import { isPackagedText } from './files/packaged-texts';
import { agentOfKey, keyAt } from './files/program';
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

/** An agent whose file isn't the packaged one: only it can say what it is. */
export function isOwnScript(machine: Machine, provider: string, type: string): boolean {
  const file = peekInode(machine, scriptPath(provider, type));
  if (file?.kind !== 'file' || (file.mode & 0o111) === 0) return false;
  return !agentOfKey(file.program ?? '') && !isPackagedText(scriptPath(provider, type), file.content);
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
