/** Compares two file trees. A text counts line by line, since several commands may have written to one file. */
import { entryOf } from '../../../kernel/records';
import { findGroup, findUser } from '../../../machine/accounts';
import { byteLength } from '../../../machine/bytes';
import { isUnder } from '../../../storage/mounts';
import type { FileTree, Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { Value } from '../../grading/state/entries';
import { SOURCES } from '../sources';
import { type Change, changedLeaves, type Leaves, storedValues } from './change';
import { COMMENT, isRecordFile, SSH_DIRECTORY, VOLATILE_FILES } from './harmless';

export interface PlacedTree {
  readonly tree: FileTree;
  readonly machine: Machine;
  /** What precedes its paths, such as a mount point. Absent for a machine's root file system. */
  readonly prefix?: string;
}

interface ChangedFile {
  readonly path: string;
  readonly old?: Inode;
  readonly present?: Inode;
  readonly isRecord: boolean;
}

const ACCESS = [' mode', ' owner', ' group', ' label'];

function childOf(tree: FileTree | undefined, parent: Inode | undefined, name: string): Inode | undefined {
  const inode = parent?.kind === 'directory' ? entryOf(parent.entries, name) : undefined;
  return inode?.kind === 'file' && inode.link !== undefined ? entryOf(tree?.links, inode.link) : inode;
}

const namesIn = (inode?: Inode) => (inode?.kind === 'directory' ? Object.keys(inode.entries) : []);

function* changedFiles(before: FileTree | undefined, after: FileTree, file: ChangedFile): Iterable<ChangedFile> {
  const { path, old, present } = file;
  if ((old === present && before?.links === after.links) || VOLATILE_FILES.test(path)) return;

  const isRecord = file.isRecord || isRecordFile(path);
  if (old !== present) yield { ...file, isRecord };

  for (const name of new Set([...namesIn(present), ...namesIn(old)]))
    yield* changedFiles(before, after, {
      path: `${path}/${name}`,
      old: childOf(before, old, name),
      present: childOf(after, present, name),
      isRecord,
    });
}

/** By the ending of their fact's key. */
function aspectsOf(inode: Inode | undefined, machine: Machine, withSize: boolean): Leaves {
  if (!inode) return new Map();

  const aspects = new Map<string, Value>([
    ['', true],
    [' mode', inode.mode.toString(8)],
    [' owner', findUser(machine, inode.uid)?.name ?? String(inode.uid)],
    [' group', findGroup(machine, inode.gid)?.name ?? String(inode.gid)],
    [' label', inode.label ?? false],
  ]);
  if (inode.kind === 'symlink') aspects.set(' link', inode.target);
  if (inode.kind === 'file' && withSize)
    aspects.set(' size', `${inode.image?.capacity ?? inode.size ?? byteLength(inode.content)} B`);

  return aspects;
}

/** By their text without its layout, so that an editor and `sed` make the same change. */
function linesOf(inode: Inode | undefined, path: string): Map<string, string> {
  const lines = new Map<string, string>();
  const counts = new Map<string, number>();

  for (const line of inode?.kind === 'file' ? (inode.content.match(/\S.*/g) ?? []) : []) {
    if (path.startsWith('/etc/') && COMMENT.test(line)) continue;

    const text = line.replace(/[\s"']/g, '');
    counts.set(text, (counts.get(text) ?? 0) + 1);
    lines.set(`${counts.get(text)} ${text}`, line);
  }
  return lines;
}

function* changedLines({ path, old, present }: ChangedFile): Iterable<[id: string, old: Value, present: Value]> {
  if (old?.kind === 'file' && present?.kind === 'file' && old.content === present.content) return;

  const before = linesOf(old, path);
  const after = linesOf(present, path);
  yield* [...changedLeaves(before, after)].filter(([, was, now]) => !was || !now);

  const isReordered = before.size === after.size && [...before.keys()].every((id) => after.has(id));
  if (isReordered && [...before.keys()].join() !== [...after.keys()].join())
    yield ['order', [...before.values()].join('\n'), [...after.values()].join('\n')];
}

function topicsOf({ path, old, present }: ChangedFile, isText: boolean): string[] {
  const comesOrGoes = !old || !present;
  // Most programs have more settings than facts, and one edit may change both kinds.
  const readers = SOURCES.filter(
    ({ paths, topics, reader }) =>
      paths?.some((each) => isUnder(path, each)) && (reader || !topics.includes('setting')),
  );

  return [
    ...(isText || comesOrGoes ? readers.flatMap(({ topics }) => topics) : []),
    ...(comesOrGoes ? ['package'] : []),
  ];
}

export function* fileChanges(before: PlacedTree | undefined, { tree, machine, prefix }: PlacedTree): Iterable<Change> {
  const isData = prefix !== undefined;
  const root = { path: '', old: before?.tree.root, present: tree.root, isRecord: false };

  for (const file of changedFiles(before?.tree, tree, root)) {
    const { path, old, present, isRecord } = file;
    if ((isRecord || path === '' || SSH_DIRECTORY.test(path)) && !(old && present)) continue;

    const about = (aspect: string, line = ''): Omit<Change, 'now' | 'was'> => ({
      id: `${isData ? 'data' : machine.name} file ${path}${aspect} ${line}`,
      part: isData ? 'data' : 'file',
      // A machine that is off has no facts.
      topics: machine.power === 'running' ? topicsOf(file, line !== '') : [],
      isNewDirectory: !old && present?.kind === 'directory',
      subject: machine.name,
      key: `file ${(prefix ?? '') + path || '/'}${aspect}`,
    });

    // The bytes of programs and images aren't simulated, so their size stands for them.
    const withSize = [old, present].some((inode) => inode?.kind === 'file' && inode.size !== undefined);
    const aspects = changedLeaves(aspectsOf(old, machine, withSize), aspectsOf(present, machine, withSize));
    for (const [aspect, was, now] of aspects)
      if (!isRecord || ACCESS.includes(aspect)) yield { ...about(aspect), ...storedValues(was, now) };

    for (const [line, was, now] of isRecord ? [] : changedLines(file))
      yield { ...about(' content', line), ...storedValues(was, now) };
  }
}
