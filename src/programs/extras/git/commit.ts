import { machineZone } from '../../../machine/localtime';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { parseDate } from '../../system/coreutils/dateparse';
import { formatDate } from '../../system/coreutils/dates';
import { command, fatal, NeedsEditor } from './call';
import { summary } from './differences';
import { changedPaths, place, short, subject, type Tree } from './objects';
import type { Repository } from './repository';
import { forgetMerge, unknownPath } from './staging';
import { statusText } from './status';
import { WorkTree } from './work-tree';

function signature(repository: Repository, role: 'AUTHOR' | 'COMMITTER'): string {
  const { process, machine, change } = repository.call;
  const { env, credentials } = process;
  const name = env[`GIT_${role}_NAME`] ?? repository.setting('user.name') ?? credentials.user;
  const address =
    env[`GIT_${role}_EMAIL`] ?? repository.setting('user.email') ?? `${credentials.user}@${machine.hostname}`;
  const date = env[`GIT_${role}_DATE`];
  const time = date
    ? (parseDate(date, change.time, machineZone(machine)) ?? fatal(`invalid date format: ${date}`))
    : change.time;
  return `${name} <${address}> ${formatDate(process, time, '%s %z')}`;
}

/** Makes a commit, and HEAD goes on to it. */
export function record(
  repository: Repository,
  files: Tree,
  parents: readonly string[],
  message: string,
  author = signature(repository, 'AUTHOR'),
): string {
  const { objects } = repository;
  const committer = signature(repository, 'COMMITTER');
  const id = objects.writeCommit({
    tree: objects.writeTree(files),
    parents,
    author,
    committer,
    message: `${message.trim()}\n`,
  });
  repository.moveHead(id);
  forgetMerge(repository);
  return id;
}

export function announce({ objects, branch, call }: Repository, id: string): void {
  const made = objects.commit(id);
  const [parent, merged] = made.parents;
  call.say(`[${branch ?? 'detached HEAD'}${parent ? '' : ' (root-commit)'} ${short(id)}] ${subject(made)}\n`);
  if (!merged) call.say(summary(objects, parent, id, false));
}

const OPTIONS = optionList('-m, --message=TEXT', '-a, --all', '--amend', '--no-edit', '--allow-empty', '-q, --quiet');

export const commit = command(OPTIONS, (call, { has, values, operands }) => {
  const work = new WorkTree(call);
  const { repository } = work;
  const { objects, head } = repository;
  const files = operands.length > 0 ? work.committed : work.index;
  if (has('all') || operands.length > 0) {
    for (const path of work.select([...files.keys(), ...work.index.keys()], operands, unknownPath)) {
      work.stage(path, work.entry(path));
      place(files, path, work.index.get(path));
    }
  }
  if (work.conflicts.size > 0)
    refuse(
      'error: Committing is not possible because you have unmerged files.\nfatal: Exiting because of an unresolved conflict.',
      128,
    );
  const amended = has('amend') ? objects.commit(head ?? fatal('You have nothing to amend.')) : undefined;
  const merged = repository.read('MERGE_HEAD');
  if (!amended && !merged && !has('allow-empty') && changedPaths(work.committed, files).length === 0) {
    call.say(statusText(work).replace('No commits yet', 'Initial commit'));
    return 1;
  }
  const draft = amended?.message ?? repository.read('MERGE_MSG') ?? '';
  const message = has('message') ? values('message').join('\n\n') : has('no-edit') ? draft : call.edited;
  if (message === null) {
    const remarks = `Write the commit's message above. Lines that begin with '#' don't count.\n\n${statusText(work).trimEnd()}`;
    throw new NeedsEditor(`${repository.folder}/COMMIT_EDITMSG`, `${draft}\n${remarks.replace(/^/gm, '# ')}\n`);
  }
  if (message.trim() === '') refuse('Aborting commit due to empty commit message.');
  work.save();
  const id = record(
    repository,
    files,
    amended?.parents ?? [head, merged].filter((each) => each !== undefined),
    message,
    amended?.author,
  );
  if (!has('quiet')) announce(repository, id);
  return 0;
});
