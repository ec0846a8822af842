import { entryOf } from '../../../kernel/records';
import { optionList } from '../../kit/options';
import { counted } from '../../kit/text';
import { command } from './call';
import { type Difference, differences } from './differences';
import { changedPaths, short, type Tree } from './objects';
import type { Repository } from './repository';
import { WorkTree } from './work-tree';

const WORDS: Readonly<Record<string, string>> = {
  A: 'new file:   ',
  D: 'deleted:    ',
  M: 'modified:   ',
  R: 'renamed:    ',
  UU: 'both modified:   ',
  AA: 'both added:      ',
  DU: 'deleted by us:   ',
  UD: 'deleted by them: ',
};

function survey(work: WorkTree, specs: readonly string[]) {
  const between = (a: Tree, b: Tree) =>
    differences(
      a,
      b,
      work.select(changedPaths(a, b), specs).filter((path) => !work.conflicts.has(path)),
    );
  const foldersOf = (path: string) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1));
  const known = new Set([...work.index.keys()].flatMap(foldersOf));
  // A folder of which nothing is tracked stands for its files.
  const untracked = work
    .select(work.untracked(), specs)
    .map((path) => foldersOf(path).find((folder) => !known.has(folder)) ?? path);
  return {
    staged: between(work.committed, work.index),
    unstaged: between(work.index, work.present),
    untracked: [...new Set(untracked)],
  };
}

/** How the branch stands to the one that it follows. */
export function trackingText(repository: Repository): string {
  const { upstream, head, objects } = repository;
  const name = `${upstream?.remote}/${upstream?.branch}`;
  const theirs = upstream && repository.find(name);
  if (!theirs || !head) return '';
  const [ahead, behind] = [objects.between(theirs, head).length, objects.between(head, theirs).length];
  if (ahead && behind)
    return `Your branch and '${name}' have diverged,\nand have ${ahead} and ${behind} different commits each, respectively.\n  (use "git pull" to merge the remote branch into yours)\n`;
  if (ahead)
    return `Your branch is ahead of '${name}' by ${counted(ahead, 'commit')}.\n  (use "git push" to publish your local commits)\n`;
  if (behind)
    return `Your branch is behind '${name}' by ${counted(behind, 'commit')}, and can be fast-forwarded.\n  (use "git pull" to update your local branch)\n`;
  return `Your branch is up to date with '${name}'.\n`;
}

export function statusText(work: WorkTree, specs: readonly string[] = []): string {
  const { repository, conflicts } = work;
  const { branch, head } = repository;
  const { staged, unstaged, untracked } = survey(work, specs);
  const isMerging = repository.read('MERGE_HEAD') !== undefined;
  let text = branch ? `On branch ${branch}\n` : `HEAD detached at ${short(head ?? '')}\n`;
  text += head ? trackingText(repository).replace(/\n$/, '\n\n') : '\nNo commits yet\n\n';
  if (isMerging)
    text +=
      conflicts.size > 0
        ? 'You have unmerged paths.\n  (fix conflicts and run "git commit")\n  (use "git merge --abort" to abort the merge)\n\n'
        : 'All conflicts fixed but you are still merging.\n  (use "git commit" to conclude merge)\n\n';
  const section = (title: string, advice: Record<string, string>, lines: readonly string[]) => {
    const hints = Object.entries(advice).map(([verb, aim]) => `  (use "git ${verb} <file>..." to ${aim})\n`);
    if (lines.length > 0) text += `${title}:\n${hints.join('')}\t${lines.join('\n\t')}\n\n`;
  };
  const line = ({ letter, from, path }: Difference) =>
    `${WORDS[letter]}${letter === 'R' ? `${work.shown(from)} -> ` : ''}${work.shown(path)}`;
  section(
    'Changes to be committed',
    isMerging ? {} : { [head ? 'restore --staged' : 'rm --cached']: 'unstage' },
    staged.map(line),
  );
  section(
    'Unmerged paths',
    { add: 'mark resolution' },
    [...conflicts].map(([path, how]) => entryOf(WORDS, how) + work.shown(path)),
  );
  const update = unstaged.some(({ letter }) => letter === 'D') ? 'add/rm' : 'add';
  section(
    'Changes not staged for commit',
    { [update]: 'update what will be committed', restore: 'discard changes in working directory' },
    unstaged.map(line),
  );
  section(
    'Untracked files',
    { add: 'include in what will be committed' },
    untracked.map((path) => work.shown(path)),
  );
  if (staged.length > 0) return text;
  if (unstaged.length + conflicts.size > 0)
    return `${text}no changes added to commit (use "git add" and/or "git commit -a")\n`;
  if (untracked.length > 0)
    return `${text}nothing added to commit but untracked files present (use "git add" to track)\n`;
  return `${text}nothing to commit${head ? ', working tree clean' : ' (create/copy files and use "git add" to track)'}\n`;
}

export const status = command(optionList('-s, --short', '--porcelain'), (call, { has, operands }) => {
  const work = new WorkTree(call);
  if (!has('short') && !has('porcelain')) return call.say(statusText(work, operands));
  const { staged, unstaged, untracked } = survey(work, operands);
  const shown = (path: string) => (has('porcelain') ? path : work.shown(path));
  for (const path of work.select(
    [...[...staged, ...unstaged].map((each) => each.path), ...work.conflicts.keys()],
    operands,
  )) {
    const [left, right] = [staged, unstaged].map((all) => all.find((each) => each.path === path));
    const letters = work.conflicts.get(path) ?? (left?.letter ?? ' ') + (right?.letter ?? ' ');
    call.say(`${letters} ${left?.letter === 'R' ? `${shown(left.from)} -> ` : ''}${shown(path)}\n`);
  }
  for (const path of untracked) call.say(`?? ${shown(path)}\n`);
});
