/** The commands that show commits, and what lies between them. */
import { strftime } from '../../../machine/strftime';
import { optionList, type ParsedArgs } from '../../kit/options';
import { type Command, command, fatal } from './call';
import { type Difference, differences, patchText, statistics } from './differences';
import { type Commit, changedPaths, short, subject, type Tree } from './objects';
import { openRepository, type Repository } from './repository';
import { revisionsAndPaths } from './staging';
import { WorkTree } from './work-tree';

const FORMS = optionList(
  '-p, --patch',
  '-s, --no-patch',
  '--stat',
  '--name-only',
  '--name-status',
  '-U, --unified=LINES',
);
const HEADINGS = optionList('--oneline', '--format, --pretty=FORMAT', '--decorate');

function compared(repository: Repository, a: Tree, b: Tree, specs: readonly string[]): Difference[] {
  return differences(
    a,
    b,
    specs.length > 0 ? new WorkTree(repository.call).select(changedPaths(a, b), specs) : undefined,
  );
}

function changesText(
  { objects, call }: Repository,
  all: readonly Difference[],
  { has, value }: ParsedArgs,
  patchByDefault: boolean,
): string {
  if (has('no-patch')) return '';
  if (has('name-only')) return all.map(({ path }) => `${path}\n`).join('');
  if (has('name-status'))
    return all.map(({ letter, from, path }) => `${letter === 'R' ? `R100\t${from}` : letter}\t${path}\n`).join('');
  const parts = has('stat') ? [Object.values(statistics(objects, all)).join('')] : [];
  if (has('patch') || has('unified') || (patchByDefault && !has('stat')))
    parts.push(
      all
        .map((each) => patchText(objects, each, count(value('unified') ?? '3'), call.process.stdout.isTerminal))
        .join(''),
    );
  return parts.join('\n');
}

const count = (text: string) => (/^\d+$/.test(text) ? Number(text) : fatal(`'${text}': not an integer`));

export const diff = command(
  [...FORMS, ...optionList('--cached, --staged', '--quiet', '--exit-code')],
  (call, given) => {
    const repository = openRepository(call);
    const { revisions, specs } = revisionsAndPaths(repository, given);
    let [a, b] = revisions
      .flatMap((each) => each.split('..'))
      .map((each) => repository.objects.files(repository.resolve(each || 'HEAD')));
    if (!a || !b) {
      const work = new WorkTree(call, repository);
      [a, b] = given.has('cached') ? [a ?? work.committed, work.index] : [a ?? work.index, work.present];
    }
    const all = compared(repository, a, b, specs);
    if (!given.has('quiet')) call.say(changesText(repository, all, given, true));
    return all.length > 0 && (given.has('quiet') || given.has('exit-code')) ? 1 : 0;
  },
);

function decoration(repository: Repository, id: string): string {
  const { branch, head } = repository;
  const names = repository
    .list('refs')
    .reverse()
    .filter((ref) => ref !== `heads/${branch}` && repository.read(`refs/${ref}`) === id)
    .map((ref) => ref.replace(/^\w+\//, (kind) => (kind === 'tags/' ? 'tag: ' : '')));
  if (id === head) names.unshift(branch ? `HEAD -> ${branch}` : 'HEAD');
  return names.length > 0 ? ` (${names.join(', ')})` : '';
}

/** The placeholders for the author (`a`) or the committer (`c`). */
function person(letter: string, signature: string): Record<string, string> {
  const [, name = '', address = '', seconds = '0', zone = '+0000'] = /^(.*) <(.*)> (\d+) (\S+)/.exec(signature) ?? [];
  const minutes = Math.trunc(Number(zone) / 100) * 60 + (Number(zone) % 100);
  const date = strftime('%a %b %e %H:%M:%S %Y', (Number(seconds) + minutes * 60) * 1000).replace('  ', ' ');
  return { [`${letter}n`]: name, [`${letter}e`]: address, [`${letter}t`]: seconds, [`${letter}d`]: `${date} ${zone}` };
}

function showCommits(
  repository: Repository,
  commits: readonly Commit[],
  specs: readonly string[],
  given: ParsedArgs,
  patchByDefault: boolean,
): void {
  const { objects, call } = repository;
  const refs = given.has('decorate') || call.process.stdout.isTerminal ? '%d' : '';
  const asked = given.has('oneline') ? `%h${refs} %s` : given.value('format');
  const format = asked === 'oneline' ? `%H${refs} %s` : asked?.replace(/^t?format:/, '');
  if (format && !format.includes('%')) fatal(`invalid --pretty format: ${format}`);
  const texts = commits.map((commit) => {
    const { id, parents, message } = commit;
    const fields: Record<string, string> = {
      H: id,
      h: short(id),
      p: parents.map(short).join(' '),
      s: subject(commit),
      B: message,
      d: decoration(repository, id),
      n: '\n',
      '%': '%',
      ...person('a', commit.author),
      ...person('c', commit.committer),
    };
    const fill = (text: string) => text.replace(/%([ac]?.)/g, (whole, key) => fields[key] ?? whole);
    const all = parents.length > 1 ? [] : compared(repository, objects.files(parents[0]), objects.files(id), specs);
    const changes = changesText(repository, all, given, patchByDefault);
    if (format !== undefined) return `${fill(format)}\n${changes}`;
    const heading = fill(`commit %H${refs}\n${parents.length > 1 ? 'Merge: %p\n' : ''}Author: %an <%ae>\nDate:   %ad`);
    return `${heading}\n\n${message.trimEnd().replace(/^/gm, '    ')}\n${changes && `\n${changes}`}`;
  });
  call.say(texts.join(format === undefined ? '\n' : ''));
}

const listCommits = command(
  [...FORMS, ...HEADINGS, ...optionList('-n, --max-count=N', '--all', '--reverse')],
  (call, given) => {
    const repository = openRepository(call);
    const { objects, head, branch } = repository;
    const { revisions, specs } = revisionsAndPaths(repository, given);
    const ranges = revisions.map((each) => each.split('..').map((end) => repository.resolve(end || 'HEAD')));
    const tips = ranges.flatMap((ends) => ends.slice(-1));
    if (given.has('all')) tips.push(...repository.list('refs').flatMap((ref) => repository.read(`refs/${ref}`) ?? []));
    if (tips.length === 0) tips.push(head ?? fatal(`your current branch '${branch}' does not have any commits yet`));
    const hidden = new Set(objects.history(...ranges.flatMap((ends) => ends.slice(0, -1))).map(({ id }) => id));
    const touches = ({ id, parents: [first, ...others] }: Commit) =>
      [first, ...others].every(
        (parent) => compared(repository, objects.files(parent), objects.files(id), specs).length > 0,
      );
    const most = given.value('max-count');
    const commits = objects
      .history(...tips)
      .filter((commit) => !hidden.has(commit.id) && (specs.length === 0 || touches(commit)))
      .slice(0, most === undefined ? undefined : count(most));
    showCommits(repository, given.has('reverse') ? commits.reverse() : commits, specs, given, false);
  },
);

export const log: Command = (call, words) =>
  listCommits(
    call,
    words.map((word) => word.replace(/^-(\d+)$/, '-n$1')),
  );

export const show = command([...FORMS, ...HEADINGS], (call, given) => {
  const repository = openRepository(call);
  const { objects } = repository;
  const { revisions, specs } = revisionsAndPaths(repository, given);
  for (const name of revisions.length > 0 ? revisions : ['HEAD']) {
    const [revision = '', path] = name.split(/:(.*)/);
    const id = repository.resolve(revision);
    if (path === undefined) showCommits(repository, [objects.commit(id)], specs, given, true);
    else
      call.say(
        objects.content(objects.files(id).get(path)?.id ?? fatal(`path '${path}' does not exist in '${revision}'`)),
      );
  }
});

export const revParse = command(optionList('--short', '--abbrev-ref', '--show-toplevel'), (call, { has, operands }) => {
  const repository = openRepository(call);
  if (has('show-toplevel')) call.say(`${new WorkTree(call).repository.top}\n`);
  for (const name of operands) {
    const id = repository.resolve(name);
    if (has('abbrev-ref')) call.say(`${name === 'HEAD' ? (repository.branch ?? name) : name}\n`);
    else call.say(`${has('short') ? short(id) : id}\n`);
  }
});
