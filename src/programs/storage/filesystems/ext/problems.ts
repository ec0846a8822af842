import { danglingEntries, inodeNumbers } from '../../../../storage/inode-table';
import type { Found } from '../device';
import type { Orphan } from '../repair';
import { usedOf } from './superblock';

/** Something that e2fsck asks about. */
export interface Problem {
  /** Ends in what separates it from the question. */
  readonly text: string;
  readonly question: string;
  /** What `-p` reports, if it repairs this without asking. */
  readonly preened?: string;
}

/** Whether the kernel has marked the file system for a check. It never notices a leaked inode. */
export const hasKnownErrors = ({ damage, wrongBitmap, tree }: Found): boolean =>
  damage !== undefined || wrongBitmap === 'block' || danglingEntries(tree).length > 0;

function directoryProblems({ damage, tree }: Found): Problem[] {
  const checksum = {
    text: 'Directory inode 2, block #0: directory passes checks but fails checksum.\n',
    question: 'Fix',
  };

  const dangling = danglingEntries(tree).map(({ path, number }) => {
    const parent = path.slice(0, path.lastIndexOf('/'));
    const place = `'${path.slice(parent.length + 1)}' in ${parent || '/'} (${inodeNumbers(tree).get(parent)})`;
    return { text: `Entry ${place} has deleted/unused inode ${number}.  `, question: 'Clear', preened: 'CLEARED' };
  });
  return damage ? [checksum, ...dangling] : dangling;
}

function bitmapProblems(found: Found): Problem[] {
  if (!found.wrongBitmap) return [];

  const text =
    found.wrongBitmap === 'inode'
      ? `Inode bitmap differences:  -${usedOf(found).inodes}\n`
      : 'Block bitmap differences: Group 1 block bitmap does not match checksum.\n';
  return [{ text, question: 'Fix', preened: 'FIXED' }];
}

/** By what each of the five passes checks. */
export function problemsOf(found: Found, orphans: readonly Orphan[]): Record<string, Problem[]> {
  const lost = (isDirectory: boolean) =>
    orphans
      .filter(({ inode }) => (inode.kind === 'directory') === isDirectory)
      .map(({ number }) => ({
        text: isDirectory ? `Unconnected directory inode ${number} (was in /)\n` : `Unattached inode ${number}\n`,
        question: 'Connect to /lost+found',
      }));

  return {
    'inodes, blocks, and sizes': [],
    'directory structure': directoryProblems(found),
    'directory connectivity': lost(true),
    'reference counts': lost(false),
    'group summary information': bitmapProblems(found),
  };
}
