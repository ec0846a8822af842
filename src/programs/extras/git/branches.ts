import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { counted } from '../../kit/text';
import { command, fatal } from './call';
import { differences } from './differences';
import { same, short, subject } from './objects';
import { openRepository, type Repository } from './repository';
import { unknownPath } from './staging';
import { trackingText } from './status';
import { WorkTree } from './work-tree';

export function checkName(name: string, kind: 'branch' | 'tag'): string {
  if (/^$|^HEAD$|^[-./]|[\s~^:?*[\\]|\.\.|\/[./]|[./]$/.test(name)) fatal(`'${name}' is not a valid ${kind} name`);
  return name;
}

/** Before the first commit a branch is nothing but the name in HEAD. */
function create(repository: Repository, name: string, id: string | undefined, force = false): void {
  if (repository.read(`refs/heads/${checkName(name, 'branch')}`) && !force)
    fatal(`a branch named '${name}' already exists`);
  repository.write(`refs/heads/${name}`, id ?? null);
}

function drop(repository: Repository, name: string, force: boolean): void {
  const id = repository.read(`refs/heads/${checkName(name, 'branch')}`) ?? refuse(`error: branch '${name}' not found.`);
  if (name === repository.branch) refuse(`error: Cannot delete branch '${name}' checked out at '${repository.top}'`);
  if (!force && repository.objects.between(repository.resolve('HEAD'), id).length > 0)
    refuse(
      `error: The branch '${name}' is not fully merged.\nIf you are sure you want to delete it, run 'git branch -D ${name}'.`,
    );
  repository.write(`refs/heads/${name}`, null);
  repository.call.say(`Deleted branch ${name} (was ${short(id)}).\n`);
}

const OPTIONS = optionList('-d, --delete', '-D', '-m, --move', '-M', '-a, --all', '-r, --remotes', '--show-current');

export const branch = command(OPTIONS, (call, { has, operands }) => {
  const repository = openRepository(call);
  const { branch: current, head = '' } = repository;
  const [name, start] = operands;
  if (has('show-current')) return call.say(current ? `${current}\n` : '');
  if (name === undefined) {
    if ((['delete', 'D', 'move', 'M'] as const).some(has)) fatal('branch name required');
    if (!current) call.say(`* (HEAD detached at ${short(head)})\n`);
    for (const each of has('remotes') ? [] : repository.list('refs/heads'))
      call.say(`${each === current ? '*' : ' '} ${each}\n`);
    if (has('all') || has('remotes'))
      for (const each of repository.list('refs/remotes')) call.say(`  ${has('all') ? 'remotes/' : ''}${each}\n`);
  } else if (has('delete') || has('D')) {
    for (const each of operands) drop(repository, each, has('D'));
  } else if (has('move') || has('M')) {
    const [from, to] = start === undefined ? [current ?? 'HEAD', name] : [name, start];
    const id = repository.read(`refs/heads/${checkName(from, 'branch')}`);
    if (!id && from !== current) fatal(`No branch named '${from}'.`);
    repository.write(`refs/heads/${from}`, null);
    create(repository, to, id, has('M'));
    if (from === current) repository.write('HEAD', `ref: refs/heads/${to}`);
  } else
    create(
      repository,
      name,
      repository.find(start ?? 'HEAD') ?? fatal(`not a valid object name: '${start ?? current}'`),
    );
});

export const tag = command(optionList('-d, --delete'), (call, { has, operands: [name, target = 'HEAD'] }) => {
  const repository = openRepository(call);
  if (name === undefined)
    return call.say(
      repository
        .list('refs/tags')
        .map((each) => `${each}\n`)
        .join(''),
    );
  const ref = `refs/tags/${checkName(name, 'tag')}`;
  const id = repository.read(ref);
  if (has('delete'))
    call.say(`Deleted tag '${name}' (was ${short(id ?? refuse(`error: tag '${name}' not found.`))})\n`);
  else if (id) fatal(`tag '${name}' already exists`);
  repository.write(
    ref,
    has('delete') ? null : (repository.find(target) ?? fatal(`Failed to resolve '${target}' as a valid ref.`)),
  );
});

/** Goes to a branch or commit, or to a `fresh` branch that begins there. Gives whether there is such a place. */
function goTo(work: WorkTree, typed: string | undefined, fresh: string | undefined, quiet: boolean): boolean {
  const { repository, call } = work;
  const { objects, branch: left, head } = repository;
  const target = (typed === '-' ? repository.read('PREVIOUS') : typed) ?? left ?? 'HEAD';
  const theirs = !fresh && !repository.find(target) ? repository.find(`origin/${target}`) : undefined;
  const id = theirs ?? repository.find(target);
  if (!id && (typed || !fresh)) return false;
  const made = theirs ? target : fresh;
  if (made) create(repository, made, id);
  const name = made ?? (target === 'HEAD' ? left : repository.list('refs/heads').find((each) => each === target));
  work.moveTo(objects.files(id), 'checkout');
  repository.write('PREVIOUS', left ?? head ?? null);
  repository.write('HEAD', name ? `ref: refs/heads/${name}` : (id as string));
  const tracking = theirs ? repository.track(target, 'origin') : trackingText(repository);
  if (quiet) return true;
  if (typed) for (const { letter, path } of differences(work.committed, work.present)) call.say(`${letter}\t${path}\n`);
  if (name)
    call.warn(name === left ? `Already on '${name}'\n` : `Switched to ${made ? 'a new ' : ''}branch '${name}'\n`);
  else if (id)
    call.warn(
      `Note: switching to '${target}'.\n\nYou are in 'detached HEAD' state.\n\nHEAD is now at ${short(id)} ${subject(objects.commit(id))}\n`,
    );
  call.say(tracking);
  return true;
}

export const switchBranch = command(
  optionList('-c, --create=BRANCH', '-q, --quiet'),
  (call, { has, value, operands: [target] }) => {
    const work = new WorkTree(call);
    if (!target && !has('create')) fatal('missing branch or commit argument');
    if (target && !has('create') && work.repository.find(target) && !work.repository.read(`refs/heads/${target}`))
      fatal(`a branch is expected, got commit '${target}'`);
    if (!goTo(work, target, value('create'), has('quiet'))) fatal(`invalid reference: ${target}`);
  },
);

export const checkout = command(optionList('-b BRANCH', '-q, --quiet'), (call, { has, value, operands, literal }) => {
  const work = new WorkTree(call);
  const { objects } = work.repository;
  if (literal === 0 && operands.length < 2 && goTo(work, operands[0], value('b'), has('quiet'))) return;
  if (has('b')) fatal(`'${operands[0]}' is not a commit and a branch '${value('b')}' cannot be created from it`);
  if (operands.length === 0) fatal('You are on a branch yet to be born');
  const source = operands.length > literal ? work.repository.find(operands[0] ?? '') : undefined;
  const tree = source ? objects.files(source) : work.index;
  const paths = work.select(tree.keys(), operands.slice(source ? 1 : 0), unknownPath);
  for (const path of paths) if (!source && work.conflicts.has(path)) refuse(`error: path '${path}' is unmerged`);
  const changed = paths.filter((path) => !same(tree.get(path), work.entry(path)));
  work.take(tree, paths);
  if (literal === 0 && !has('quiet'))
    call.warn(
      `Updated ${counted(changed.length, 'path')} from ${source ? short(objects.commit(source).tree) : 'the index'}\n`,
    );
});
