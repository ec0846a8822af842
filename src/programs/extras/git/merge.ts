import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { hunksOf } from '../../text/diff/diff3';
import { command, fatal } from './call';
import { announce, record } from './commit';
import { summary, wholeLines } from './differences';
import { changedPaths, place, same, short, subject, type Tree } from './objects';
import { forgetMerge } from './staging';
import { statusText } from './status';
import { WorkTree } from './work-tree';

function mergeText(texts: readonly string[], label: string): { text: string; clean: boolean } {
  const [ours = [], base = [], theirs = []] = texts.map(wholeLines);
  const hunks = hunksOf([ours, base, theirs]);
  const closed = (lines: string[]) => lines.join('').replace(/[^\n]$/, '$&\n');
  let [text, at] = ['', 0];
  for (const { spans, odd } of hunks) {
    const [mine, yours] = [ours.slice(...spans[0]), theirs.slice(...spans[2])];
    text += ours.slice(at, spans[0][0]).join('');
    text +=
      odd === null
        ? `<<<<<<< HEAD\n${closed(mine)}=======\n${closed(yours)}>>>>>>> ${label}\n`
        : (odd === 2 ? yours : mine).join('');
    at = spans[0][1];
  }
  return { text: text + ours.slice(at).join(''), clean: hunks.every(({ odd }) => odd !== null) };
}

/** Does to the work tree what led from `base` to `theirs`. Gives whether that went without conflicts. */
function apply(work: WorkTree, base: Tree, theirs: Tree, label: string): boolean {
  const {
    call,
    repository: { objects },
    committed: ours,
  } = work;
  const staged = changedPaths(ours, work.index);
  if (staged.length > 0)
    refuse(`error: Your local changes to the following files would be overwritten by merge:\n  ${staged.join(' ')}`, 2);
  const result = new Map(ours);
  const conflicts = new Map<string, string>();
  for (const path of changedPaths(base, theirs)) {
    const [mine, old, yours] = [ours, base, theirs].map((tree) => tree.get(path));
    if (same(mine, old) || same(mine, yours)) place(result, path, yours);
    else if (mine && yours) {
      const texts = [mine, old, yours].map((entry) => objects.content(entry?.id));
      const { text = '', clean } = texts.some((each) => each.includes('\0'))
        ? { text: texts[0], clean: false }
        : mergeText(texts, label);
      result.set(path, { mode: mine.mode === old?.mode ? yours.mode : mine.mode, id: objects.name('blob', text) });
      call.say(`Auto-merging ${path}\n`);
      if (clean) continue;
      call.say(`CONFLICT (${old ? 'content' : 'add/add'}): Merge conflict in ${path}\n`);
      conflicts.set(path, old ? 'UU' : 'AA');
    } else {
      const [deleter, changer] = mine ? [label, 'HEAD'] : ['HEAD', label];
      call.say(
        `CONFLICT (modify/delete): ${path} deleted in ${deleter} and modified in ${changer}.  Version ${changer} of ${path} left in tree.\n`,
      );
      place(result, path, mine ?? yours);
      conflicts.set(path, mine ? 'UD' : 'DU');
    }
  }
  work.moveTo(result, 'merge');
  for (const [path, how] of conflicts) {
    work.conflicts.set(path, how);
    // So that `git diff` shows the markers.
    place(work.index, path, ours.get(path) ?? result.get(path));
  }
  work.save();
  return conflicts.size === 0;
}

function abort(work: WorkTree, complaint: string): void {
  if (work.repository.read('MERGE_MSG') === undefined) fatal(complaint);
  work.take(work.committed, [...changedPaths(work.committed, work.index), ...work.conflicts.keys()]);
  forgetMerge(work.repository);
}

const OPTIONS = optionList('-m, --message=TEXT', '--no-ff', '--ff-only', '--no-edit', '--abort');

export const merge = command(OPTIONS, (call, { has, value, operands: [name, ...more] }) => {
  const work = new WorkTree(call);
  const { repository } = work;
  const { objects, head, branch } = repository;
  if (has('abort')) return abort(work, 'There is no merge to abort (MERGE_HEAD missing).');
  if (repository.read('MERGE_HEAD')) fatal('You have not concluded your merge (MERGE_HEAD exists).');
  if (name === undefined || more.length > 0) fatal('name one commit to merge');
  const theirs = repository.find(name) ?? refuse(`merge: ${name} - not something we can merge`);
  const known = new Set(objects.history(theirs).map(({ id }) => id));
  const base =
    head &&
    (objects.history(head).find(({ id }) => known.has(id))?.id ?? fatal('refusing to merge unrelated histories'));
  if (base === theirs) return call.say('Already up to date.\n');
  repository.write('ORIG_HEAD', head ?? null);
  if (!head || (base === head && !has('no-ff'))) {
    work.moveTo(objects.files(theirs), 'merge');
    repository.moveHead(theirs);
    return call.say(
      head ? `Updating ${short(head)}..${short(theirs)}\nFast-forward\n${summary(objects, head, theirs, true)}` : '',
    );
  }
  if (has('ff-only')) fatal('Not possible to fast-forward, aborting.');
  const message =
    value('message') ??
    `Merge branch '${name}'${branch === 'master' || branch === 'main' ? '' : ` into ${branch ?? 'HEAD'}`}`;
  if (apply(work, objects.files(base), objects.files(theirs), name)) {
    const id = record(repository, work.index, [head, theirs], message);
    return call.say(`Merge made by the 'ort' strategy.\n${summary(objects, head, id, true)}`);
  }
  repository.write('MERGE_HEAD', theirs);
  repository.write('MERGE_MSG', [`${message}\n\n# Conflicts:`, ...work.conflicts.keys()].join('\n#\t'));
  call.say('Automatic merge failed; fix conflicts and then commit the result.\n');
  return 1;
});

export const revert = command(optionList('--no-edit', '--abort'), (call, { has, operands }) => {
  const work = new WorkTree(call);
  const { repository } = work;
  const { objects } = repository;
  if (has('abort')) return abort(work, 'no revert in progress');
  if (operands.length === 0) refuse('usage: git revert [--no-edit] <commit>...', 129);
  for (const id of operands.map((name) => repository.find(name) ?? fatal(`bad revision '${name}'`))) {
    const undone = objects.commit(id);
    if (undone.parents.length > 1)
      refuse(`error: commit ${id} is a merge but no -m option was given.\nfatal: revert failed`, 128);
    const message = `Revert "${subject(undone)}"\n\nThis reverts commit ${id}.`;
    if (
      !apply(work, objects.files(id), objects.files(undone.parents[0]), `parent of ${short(id)} (${subject(undone)})`)
    ) {
      repository.write('MERGE_MSG', message);
      call.warn(`error: could not revert ${short(id)}... ${subject(undone)}\n`);
      return 1;
    }
    if (changedPaths(work.committed, work.index).length === 0) {
      call.say(statusText(work));
      return 1;
    }
    announce(repository, record(repository, work.index, [repository.resolve('HEAD')], message));
  }
  return 0;
});
