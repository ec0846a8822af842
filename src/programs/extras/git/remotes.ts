/** Other repositories, reached by a path: on this machine, or on a file system that it has mounted. */
import { baseName, exists, listDirectory, normalizePath } from '../../../machine/files';
import { refuse } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { checkName } from './branches';
import { type Call, command, fatal } from './call';
import { merge } from './merge';
import { short } from './objects';
import { openRepository, type Repository, repositoryAt } from './repository';
import { allSettings } from './settings';
import { createRepository } from './setup';
import { WorkTree } from './work-tree';

function reach(call: Call, url: string, from: string): Repository | undefined {
  const path = url.replace(/^file:\/\//, '');
  if (/^[^/]+:/.test(path)) fatal(`unable to access '${url}': only repositories with a path are simulated`);
  return repositoryAt(call, normalizePath(path, from)) ?? repositoryAt(call, `${normalizePath(path, from)}.git`);
}

function remoteOf(repository: Repository, name = repository.upstream?.remote ?? 'origin') {
  const url = repository.setting(`remote.${name}.url`);
  const other = url && reach(repository.call, url, repository.top ?? repository.folder);
  if (!other)
    fatal(`'${url ?? name}' does not appear to be a git repository\nfatal: Could not read from remote repository.`);
  return { name, url, other };
}

/** Has a ref point to a commit of another repository. Gives how that is told; null where it did already. */
function transfer(from: Repository, id: string, to: Repository, ref: string): string | null {
  const old = to.read(ref);
  if (old === id) return null;
  to.objects.receive(from.objects, id);
  to.write(ref, id);
  return (
    old ? `   ${short(old)}..${short(id)}` : ` * [new ${ref.startsWith('refs/tags/') ? 'tag' : 'branch'}]`
  ).padEnd(21);
}

/** Gives what is said of it. */
function fetchFrom(repository: Repository, remote?: string): string {
  const { name, url, other } = remoteOf(repository, remote);
  const lines = Object.entries({ heads: `remotes/${name}`, tags: 'tags' }).flatMap(([theirs, ours]) =>
    other.list(`refs/${theirs}`).flatMap((each) => {
      if (theirs === 'tags' && repository.read(`refs/tags/${each}`)) return [];
      const told = transfer(other, other.read(`refs/${theirs}/${each}`) as string, repository, `refs/${ours}/${each}`);
      return told ? [`${told}${each.padEnd(10)} -> ${theirs === 'tags' ? '' : `${name}/`}${each}\n`] : [];
    }),
  );
  return lines.length > 0 ? `From ${url.replace(/\.git$/, '')}\n${lines.join('')}` : '';
}

export const fetch = command([], (call, { operands }) => call.warn(fetchFrom(openRepository(call), operands[0])));

export const clone = command(
  optionList('-b, --branch=NAME', '-q, --quiet'),
  (call, { has, value, operands: [url, folder] }) => {
    if (url === undefined) refuse('fatal: You must specify a repository to clone.', 129);
    const other = reach(call, url, call.cwd) ?? fatal(`repository '${url}' does not exist`);
    const source = other.top ?? other.folder;
    const name = folder ?? baseName(source.replace(/\/?\.git$/, ''));
    if (name === '') fatal("could not create work tree dir '': No such file or directory");
    const path = normalizePath(name, call.cwd);
    if (exists(call.machine, path) && listDirectory(call.machine, path).length > 0)
      fatal(`destination path '${name}' already exists and is not an empty directory.`);
    const branch = value('branch') ?? other.branch ?? 'master';
    const repository = createRepository(call, path, false, branch);
    repository.set('remote.origin.url', source);
    repository.track(branch, 'origin');
    const isEmpty = fetchFrom(repository) === '';
    const id = repository.find(`origin/${branch}`);
    if (!has('quiet')) call.warn(`Cloning into '${name}'...\n`);
    if (id) {
      new WorkTree(call, repository).moveTo(repository.objects.files(id), 'checkout');
      repository.moveHead(id);
    } else if (has('branch')) fatal(`Remote branch ${branch} not found in upstream origin`);
    else
      call.warn(
        `warning: ${isEmpty ? 'You appear to have cloned an empty repository.' : 'remote HEAD refers to nonexistent ref, unable to checkout'}\n`,
      );
    if (!has('quiet')) call.warn('done.\n');
  },
);

export const remote = command(optionList('-v, --verbose'), (call, { has, operands: [verb, name, url] }) => {
  const repository = openRepository(call);
  if (verb === undefined) {
    for (const [key, value] of allSettings(call, repository.folder)) {
      const each = /^remote\.(.*)\.url$/.exec(key)?.[1];
      if (each) call.say(has('verbose') ? `${each}\t${value} (fetch)\n${each}\t${value} (push)\n` : `${each}\n`);
    }
    return;
  }
  if (!name || !(url ? ['add', 'set-url'] : ['remove', 'rm']).includes(verb))
    refuse('usage: git remote [-v | add <name> <url> | set-url <name> <url> | remove <name>]', 129);
  const isKnown = repository.setting(`remote.${name}.url`) !== undefined;
  if (verb === 'add' && isKnown) refuse(`error: remote ${name} already exists.`, 3);
  if (verb !== 'add' && !isKnown) refuse(`error: No such remote: '${name}'`, 2);
  repository.set(`remote.${name}.url`, url ?? null);
  if (!url)
    for (const each of repository.list(`refs/remotes/${name}`)) repository.write(`refs/remotes/${name}/${each}`, null);
});

export const pull = command(
  optionList('--no-rebase', '--ff-only', harmless('--no-edit')),
  (call, { has, operands }) => {
    const repository = openRepository(call);
    const { objects, head, upstream } = repository;
    const branch =
      operands[1] ?? upstream?.branch ?? refuse('There is no tracking information for the current branch.');
    const { name, url } = remoteOf(repository, operands[0]);
    call.warn(fetchFrom(repository, name));
    const theirs = repository.find(`${name}/${branch}`) ?? refuse(`fatal: couldn't find remote ref ${branch}`);
    const diverged = head && objects.between(head, theirs).length > 0 && objects.between(theirs, head).length > 0;
    if (diverged && (has('ff-only') || !(has('no-rebase') || repository.setting('pull.rebase') === 'false'))) {
      call.warn(
        has('ff-only')
          ? 'fatal: Not possible to fast-forward, aborting.\n'
          : 'hint:   git config pull.rebase false  # merge\nfatal: Need to specify how to reconcile divergent branches.\n',
      );
      return 128;
    }
    return merge(call, [theirs, '-m', `Merge branch '${branch}' of ${url.replace(/\.git$/, '')}`]);
  },
);

export const push = command(
  optionList('-u, --set-upstream', '-f, --force'),
  (call, { has, operands: [to, ...specs] }) => {
    const repository = openRepository(call);
    const { name, url, other } = remoteOf(repository, to);
    const { objects, branch = 'HEAD', upstream } = repository;
    if (specs.length === 0 && !upstream)
      fatal(
        `The current branch ${branch} has no upstream branch.\nTo push the current branch and set the remote as upstream, use\n\n    git push --set-upstream ${name} ${branch}\n`,
      );
    const fail = (why: string) => refuse(`${why}\nerror: failed to push some refs to '${url}'`);
    let lines = '';
    for (const spec of specs.length > 0 ? specs : [branch]) {
      const [source = '', target = source] = spec.replace(/^HEAD\b/, branch).split(':');
      const id = repository.find(source) ?? fail(`error: src refspec ${source} does not match any`);
      const kind = repository.read(`refs/tags/${source}`) ? 'tags' : 'heads';
      const ref = `refs/${kind}/${checkName(target, 'branch')}`;
      const [old, way] = [other.read(ref), `${source} -> ${target}`];
      if (old && !has('force') && !objects.history(id).some((commit) => commit.id === old))
        fail(`To ${url}\n ! [rejected]        ${way} (${objects.has(old) ? 'non-fast-forward' : 'fetch first'})`);
      if (old !== id && other.top !== null && other.branch === target)
        fail(`To ${url}\n ! [remote rejected] ${way} (branch is currently checked out)`);
      const told = transfer(repository, id, other, ref);
      if (told) lines += `${told}${way}\n`;
      if (kind === 'heads') repository.write(`refs/remotes/${name}/${target}`, id);
      if (has('set-upstream')) call.say(repository.track(source, name, target));
    }
    call.warn(lines ? `To ${url}\n${lines}` : 'Everything up-to-date\n');
  },
);
