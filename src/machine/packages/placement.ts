import type { Machine } from '../../world/machine';
import { addUser, findGroup, findUser, freeId, listGroups, listUsers, writeGroup } from '../accounts';
import { profileOf } from '../distribution/profile';
import {
  lookup,
  makeDirectory,
  makeSymlink,
  parentPath,
  peekInode,
  placeInode,
  realPath,
  removeDirectory,
  removeFile,
  volumeAt,
} from '../files';
import { mislabelled, setLabel } from '../selinux/labels';
import type { Package, PackageFile } from './package';

/** Adapts a package file's path and content to the machine's distribution. */
export function placedFile(machine: Machine, file: PackageFile): PackageFile {
  if (file.generate) return { ...file, content: file.generate(machine) };
  const replacements = profileOf(machine).packagePathReplacements;
  if (replacements.length === 0) return file;
  const replaced = (text: string) => replacements.reduce((result, [from, to]) => result.replaceAll(from, to), text);
  return { ...file, path: replaced(file.path), content: replaced(file.content) };
}

/** Adds the groups and users of a package that aren't there yet. `time` is Unix ms. */
export function addPackageAccounts(machine: Machine, entry: Package, time: number): void {
  const ownGroups = (entry.users ?? []).filter((user) => !entry.groups?.some((group) => group.name === user.group));
  const groups = [...(entry.groups ?? []), ...ownGroups.map((user) => ({ name: user.group, gid: user.uid }))];
  for (const group of groups) {
    if (findGroup(machine, group.name)) continue;
    const used = listGroups(machine).map((other) => other.gid);
    const gid = used.includes(group.gid) ? freeId(used, true) : group.gid;
    writeGroup(machine, { name: group.name, gid, members: [] }, time);
  }
  for (const user of entry.users ?? []) {
    if (findUser(machine, user.name)) continue;
    const used = listUsers(machine).map((other) => other.uid);
    const uid = used.includes(user.uid) ? freeId(used, true) : user.uid;
    const gid = findGroup(machine, user.group)?.gid ?? uid;
    const { name, comment, home, shell } = user;
    addUser(machine, { name, uid, gid, comment, home, shell }, time, { minDays: null, maxDays: null, warnDays: null });
    for (const extra of user.groups ?? []) {
      const group = findGroup(machine, extra);
      if (group) writeGroup(machine, { ...group, members: [...group.members, user.name] }, time);
    }
  }
}

/** Installs a package's files. Existing configuration files are kept. */
export function placeFiles(machine: Machine, entry: Package, time: number): void {
  for (const packaged of entry.files ?? []) {
    const file = placedFile(machine, packaged);
    const uid = file.owner === undefined ? 0 : (findUser(machine, file.owner)?.uid ?? 0);
    const gid = file.group === undefined ? 0 : (findGroup(machine, file.group)?.gid ?? 0);
    const there = lookup(machine, file.path, { follow: false });
    if (there) {
      if (there.kind === 'directory') labelByPolicy(machine, file.path);
      if (file.kind === 'directory' || file.config || there.kind === 'directory') continue;
      removeFile(machine, file.path, { time });
    }
    makeDirectory(machine, parentPath(file.path), { time, parents: true });
    if (file.kind === 'directory') {
      makeDirectory(machine, file.path, { time, mode: file.mode, uid, gid });
    } else if (file.kind === 'symlink') {
      makeSymlink(machine, file.content, file.path, { time });
    } else {
      placeInode(
        machine,
        file.path,
        {
          kind: 'file',
          content: file.content,
          mode: file.mode,
          uid,
          gid,
          mtime: time,
          ...(file.size === undefined ? {} : { size: file.size }),
          ...(file.program === undefined ? {} : { program: file.program }),
        },
        { time },
      );
    }
    labelByPolicy(machine, file.path);
  }
}

/** rpm labels what a package owns. On the system disk, a file that stores no label already has the policy's. */
function labelByPolicy(machine: Machine, path: string): void {
  const options = { follow: false };
  if (!peekInode(machine, path, options)?.label && !volumeAt(machine, path)?.disk) return;

  for (const wrong of mislabelled(machine, realPath(machine, path, options), false))
    setLabel(machine, wrong.path, wrong.to, options);
}

/**
 * Removes a package's files, saving modified configuration files as `.rpmsave`. Returns the paths of the saved files.
 */
export function removeFiles(machine: Machine, entry: Package, kept: ReadonlySet<string>, time: number): string[] {
  const saved: string[] = [];
  const files = [...(entry.files ?? [])].reverse().map((file) => placedFile(machine, file));
  for (const file of files) {
    if (kept.has(file.path)) continue;
    const there = lookup(machine, file.path, { follow: false });
    if (!there) continue;
    if (there.kind === 'directory') {
      if (Object.keys(there.entries).length === 0) removeDirectory(machine, file.path, { time });
      continue;
    }
    if (file.config && there.kind === 'file' && there.content !== file.content) {
      const name = `${file.path}.rpmsave`;
      if (!lookup(machine, name)) placeInode(machine, name, { ...there }, { time });
      saved.push(name);
    }
    removeFile(machine, file.path, { time });
  }
  return saved;
}
