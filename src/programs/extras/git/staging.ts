/** The commands that carry files between the work tree, the index and a commit. */
import { baseName, exists, normalizePath, peekInode, rename } from '../../../machine/files';
import { refuse } from '../../kit/errors';
import { optionList, type ParsedArgs } from '../../kit/options';
import { command, fatal } from './call';
import { differences } from './differences';
import { same, short, subject } from './objects';
import type { Repository } from './repository';
import { WorkTree } from './work-tree';

const noFiles = (spec: string) => fatal(`pathspec '${spec}' did not match any files`);
export const unknownPath = (spec: string) => refuse(`error: pathspec '${spec}' did not match any file(s) known to git`);

/** Revisions come first, then paths; `--` between them where a path isn't there to be seen. */
export function revisionsAndPaths(
  repository: Repository,
  { operands, literal }: Pick<ParsedArgs, 'operands' | 'literal'>,
) {
  const { machine, cwd } = repository.call;
  const first = operands.findIndex(
    (word) => !repository.find(word) && (word.includes('*') || exists(machine, normalizePath(word, cwd))),
  );
  const at = literal > 0 || first < 0 ? operands.length - literal : first;
  return { revisions: operands.slice(0, at), specs: operands.slice(at) };
}

export const add = command(optionList('-A, --all', '-u, --update', '-f, --force'), (call, { has, operands }) => {
  const work = new WorkTree(call);
  if (operands.length === 0 && !has('all') && !has('update'))
    return call.warn("Nothing specified, nothing added.\nhint: Maybe you wanted to say 'git add .'?\n");
  const others = has('update') ? [] : work.untracked(has('force') ? null : []);
  const ignored: string[] = [];
  const paths = work.select([...work.index.keys(), ...others], operands, (spec) => {
    if (!exists(call.machine, normalizePath(spec, call.cwd))) noFiles(spec);
    if (spec !== '.' && work.select(work.untracked(null), [spec]).length > 0) ignored.push(spec);
  });
  for (const path of paths) work.stage(path, work.entry(path));
  work.save();
  if (ignored.length === 0) return 0;
  call.warn(
    `The following paths are ignored by one of your .gitignore files:\n${ignored.join('\n')}\nhint: Use -f if you really want to add them.\n`,
  );
  return 1;
});

export const rm = command(optionList('--cached', '-r', '-f, --force', '-q, --quiet'), (call, { has, operands }) => {
  const work = new WorkTree(call);
  if (operands.length === 0) fatal('No pathspec was given. Which files should I remove?');
  const paths = work.select(work.index.keys(), operands, noFiles);
  const folder = operands.find((spec) => !work.index.has(work.inside(spec)) && !/[*?[]/.test(spec));
  if (folder && !has('r')) fatal(`not removing '${folder}' recursively without -r`);
  const { committed } = work;
  for (const path of has('force') || has('cached') ? [] : paths) {
    const entry = work.entry(path);
    if (!entry || same(entry, committed.get(path)) || work.conflicts.has(path)) continue;
    const what = same(entry, work.index.get(path)) ? 'changes staged in the index' : 'local modifications';
    refuse(
      `error: the following file has ${what}:\n    ${path}\n(use --cached to keep the file, or -f to force removal)`,
    );
  }
  for (const path of paths) {
    if (!has('cached')) work.put(path, undefined);
    work.stage(path, undefined);
    if (!has('quiet')) call.say(`rm '${path}'\n`);
  }
  work.save();
});

export const mv = command(optionList('-f, --force'), (call, { has, operands }) => {
  const work = new WorkTree(call);
  if (operands.length < 2) refuse('usage: git mv [<options>] <source>... <destination>', 129);
  const sources = operands.map((typed) => normalizePath(typed, call.cwd));
  const last = sources.pop() as string;
  for (const source of sources) {
    const target = peekInode(call.machine, last)?.kind === 'directory' ? `${last}/${baseName(source)}` : last;
    const [from, to] = [work.inside(source), work.inside(target)];
    const fail = (why: string) => fatal(`${why}, source=${from}, destination=${to}`);
    if (!exists(call.machine, source)) fail('bad source');
    if (exists(call.machine, target) && !has('force')) fail('destination exists');
    for (const path of work.select(work.index.keys(), [source], () => fail('not under version control'))) {
      const entry = work.index.get(path);
      work.stage(path, undefined);
      work.stage(to + path.slice(from.length), entry);
    }
    rename(call.machine, source, target, call.change);
  }
  work.save();
});

export const restore = command(
  optionList('-S, --staged', '-W, --worktree', '-s, --source=TREE'),
  (call, { has, value, operands }) => {
    const work = new WorkTree(call);
    const { repository } = work;
    if (operands.length === 0) fatal('you must specify path(s) to restore');
    const source = value('source') ?? (has('staged') ? 'HEAD' : undefined);
    const tree = source
      ? repository.objects.files(repository.find(source) ?? fatal(`could not resolve ${source}`))
      : work.index;
    for (const path of work.select([...tree.keys(), ...work.index.keys()], operands, unknownPath)) {
      if (!source && work.conflicts.has(path)) refuse(`error: path '${path}' is unmerged`);
      if (has('worktree') || !has('staged')) work.put(path, tree.get(path));
      if (has('staged')) work.stage(path, tree.get(path));
    }
    work.save();
  },
);

export function forgetMerge(repository: Repository): void {
  for (const name of ['MERGE_HEAD', 'MERGE_MSG']) repository.write(name, null);
}

export const reset = command(optionList('--soft', '--mixed', '--hard', '-q, --quiet'), (call, given) => {
  const work = new WorkTree(call);
  const { repository } = work;
  const { objects, head } = repository;
  const { revisions, specs } = revisionsAndPaths(repository, given);
  const [id = head] = revisions.map((each) => repository.resolve(each));
  const mode = given.has('hard') ? 'hard' : given.has('soft') ? 'soft' : 'mixed';
  if (specs.length > 0 && mode !== 'mixed') fatal(`Cannot do ${mode} reset with paths.`);
  const tree = objects.files(id);
  const paths = work.select([...tree.keys(), ...work.index.keys()], specs);
  if (mode === 'hard') work.take(tree, paths);
  if (mode === 'mixed') for (const path of paths) work.stage(path, tree.get(path));
  work.save();
  if (id && specs.length === 0) {
    repository.write('ORIG_HEAD', head ?? null);
    repository.moveHead(id);
    forgetMerge(repository);
  }
  if (given.has('quiet') || mode === 'soft') return;
  if (mode === 'hard' && id) call.say(`HEAD is now at ${short(id)} ${subject(objects.commit(id))}\n`);
  const left = differences(work.index, work.present).map(({ letter, path }) => `${letter}\t${path}\n`);
  if (left.length > 0) call.say(`Unstaged changes after reset:\n${left.join('')}`);
});

export const lsFiles = command([], (call, { operands }) => {
  const work = new WorkTree(call);
  for (const path of work.select(work.index.keys(), operands.length > 0 ? operands : ['.']))
    call.say(`${work.shown(path)}\n`);
});
