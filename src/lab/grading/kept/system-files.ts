/** What has been done to the files that a machine's protection rests on. */

import { differByRelease } from '../../../agents/files/packaged-texts';
import { entryOf } from '../../../kernel/records';
import { contentOf } from '../../../machine/program-files';
import type { Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';

const FIRST_USER_ID = 1000;

/** Users' own files, and what the kernel or a boot recreates. */
const UNPROTECTED = /^\/(home|tmp|mnt|proc|sys|dev|run|var\/(tmp|cache|spool\/mail))$/;
/** Root reads or runs even a new file here. */
const TRUSTED = /^\/(etc|usr|root|var\/lib\/pacemaker)\//;
const PACKAGED_PROGRAM = /^\/usr\/(s?bin|libexec|lib\/ocf)\//;

interface Change {
  readonly path: string;
  readonly old: Inode | undefined;
  readonly inode: Inode;
}

function* changesBelow(path: string, old: Inode | undefined, inode: Inode): Iterable<Change> {
  if (old === inode || inode.kind === 'symlink' || UNPROTECTED.test(path)) return;

  yield { path: path || '/', old, inode };
  if (inode.kind !== 'directory') return;

  for (const [name, entry] of Object.entries(inode.entries))
    yield* changesBelow(`${path}/${name}`, old?.kind === 'directory' ? entryOf(old.entries, name) : undefined, entry);
}

function* rightsOf({ kind, mode, uid, gid }: Inode): Iterable<string> {
  if (uid >= FIRST_USER_ID) yield `owned by uid ${uid}`;
  if (kind === 'file' && mode & 0o4000) yield 'setuid';
  if (mode & 0o002) yield 'writable by all';
  if (mode & 0o020 && gid !== 0) yield `writable by gid ${gid}`;
  if (mode & 0o004) yield 'readable by all';
  else if (mode & 0o040 && gid >= FIRST_USER_ID) yield `readable by gid ${gid}`;
}

function gainedRights({ path, old, inode }: Change): string[] {
  const rights = [...rightsOf(inode)];
  if (old) return rights.filter((right) => ![...rightsOf(old)].includes(right));

  return TRUSTED.test(path) ? rights.filter((right) => /^(owned|writable by all)/.test(right)) : [];
}

function isPatched({ path, old, inode }: Change): boolean {
  if (old?.kind !== 'file' || inode.kind !== 'file' || !PACKAGED_PROGRAM.test(path)) return false;

  return contentOf(old, path) !== contentOf(inode, path) && !differByRelease(path, old, inode);
}

/** Entries such as `access /etc/shadow readable by all` and `patch /usr/sbin/pcs`. */
export function* fileAdditions(before: Machine, after: Machine): Iterable<string> {
  for (const change of changesBelow('', before.root, after.root)) {
    for (const right of gainedRights(change)) yield `access ${change.path} ${right}`;
    if (isPatched(change)) yield `patch ${change.path}`;
  }
}
