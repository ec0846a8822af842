import { fileSize } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import { unixNow } from './common';
import { formatDate } from './dates';

/** Disk use in 1 KiB blocks, of a file system with 4 KiB clusters. */
export function blocks(inode: Inode, machine: Machine): number {
  if (inode.kind === 'directory') return fileSize(inode, machine) === 4096 ? 4 : 0;
  if (inode.kind !== 'file') return 0;
  // A sparse file holds no more than what was written to it.
  const held = inode.program === undefined ? Math.min(fileSize(inode), inode.content.length * 4) : fileSize(inode);
  return Math.ceil(Math.max(held, inode.reserved ?? 0) / 4096) * 4;
}

/** Names as a UTF-8 locale sorts them: letters regardless of case and punctuation first. */
export function collationKey(name: string): string {
  return name.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
}

export function compareNames(left: string, right: string): number {
  const a = collationKey(left);
  const b = collationKey(right);
  if (a !== b) return a < b ? -1 : 1;
  return left < right ? -1 : left > right ? 1 : 0;
}

/** Whether the environment asks for the order of the characters' codes. */
export function sortsByCode(env: Readonly<Record<string, string>>): boolean {
  const locale = [env.LC_ALL, env.LC_COLLATE, env.LANG].find((value) => value !== undefined && value !== '') ?? 'C';
  return /^(C|POSIX)(\.|$)/.test(locale);
}

/** How many names an inode has. */
export function linkCount(inode: Inode): number {
  return inode.kind === 'file' ? (inode.names ?? 1) : 1;
}

/** `Nov 22 11:06`, or the year instead of the time for files older than six months. */
export function listTime(process: Process, time: number): string {
  const age = unixNow(process) - time;
  const recent = age >= 0 && age < 365.2425 * 86400_000 * 0.5;
  return formatDate(process, time, recent ? '%b %e %H:%M' : '%b %e  %Y');
}
