import { makeDirectory, normalizePath } from '../../../machine/files';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { checkName } from './branches';
import { type Call, command, fatal } from './call';
import { Repository, repositoryAround, repositoryAt } from './repository';
import { allSettings, canonical, changeSetting, globalFile, settingsIn } from './settings';

export function createRepository(call: Call, path: string, bare: boolean, branch: string | undefined): Repository {
  const repository = bare ? new Repository(call, path, null) : new Repository(call, `${path}/.git`, path);
  for (const name of ['objects', 'refs/heads', 'refs/tags'])
    makeDirectory(call.machine, `${repository.folder}/${name}`, { ...call.change, parents: true });
  for (const [key, value] of Object.entries({ repositoryformatversion: 0, filemode: true, bare }))
    repository.set(`core.${key}`, String(value));
  repository.write(
    'HEAD',
    `ref: refs/heads/${checkName(branch ?? repository.setting('init.defaultbranch') ?? 'master', 'branch')}`,
  );
  return repository;
}

export const init = command(
  optionList('--bare', '-b, --initial-branch=NAME', '-q, --quiet'),
  (call, { has, value, operands }) => {
    if (operands[0] === '') fatal('cannot mkdir : No such file or directory');
    const path = normalizePath(operands[0] ?? '.', call.cwd);
    const existing = repositoryAt(call, path);
    const { folder } = existing ?? createRepository(call, path, has('bare'), value('initial-branch'));
    if (!has('quiet'))
      call.say(`${existing ? 'Reinitialized existing' : 'Initialized empty'} Git repository in ${folder}/\n`);
  },
);

const OPTIONS = optionList('--global', '--system', '--local', '-l, --list', '--get', '--unset');

export const config = command(OPTIONS, (call, { has, operands: [name, value] }) => {
  const folder = repositoryAround(call)?.folder;
  const local = () => `${folder ?? fatal('not in a git directory')}/config`;
  const file = has('global') ? globalFile(call) : has('system') ? '/etc/gitconfig' : has('local') ? local() : null;
  const settings = file ? settingsIn(call, file) : allSettings(call, folder);
  if (has('list')) return call.say(settings.map((each) => `${each.join('=')}\n`).join(''));
  if (name === undefined) refuse('usage: git config [<options>]', 129);
  if (has('unset')) changeSetting(call, file ?? local(), name, null);
  else if (value !== undefined && !has('get')) changeSetting(call, file ?? local(), name, value);
  else call.say(`${new Map(settings).get(canonical(name)) ?? refuse()}\n`);
});
