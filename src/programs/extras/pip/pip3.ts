import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { exists, makeDirectory, removeDirectory, removeFileIfThere, writeFile } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { table } from '../../kit/table';
import { unsimulatedVerb } from '../../kit/unsimulated-verbs';
import { reachesSite } from '../../network/netutils/internet';

const SITE = '/usr/local/lib/python3.9/site-packages';
const AS_ROOT =
  "WARNING: Running pip as the 'root' user can result in broken permissions and conflicting behaviour with the system package manager. It is recommended to use a virtual environment instead: https://pip.pypa.io/warnings/venv\n";
const REST_OF_INDEX = notSimulated('PyPI, apart from virtualbmc and what it needs,');
const USAGE =
  '\nUsage:   \n  pip3 <command> [options]\n\nCommands:\n  install     Fetch packages and what they need\n  uninstall   Take packages away\n  list        Show what is installed\n';

interface Project {
  readonly name: string;
  readonly version: string;
  readonly requires?: readonly string[];
  readonly commands?: readonly string[];
  /** It is compiled here: the system's packages that this takes, with what is said without each. */
  readonly builtWith?: Readonly<Record<string, string>>;
}

const INDEX: readonly Project[] = [
  { name: 'cliff', version: '4.2.0' },
  {
    name: 'libvirt-python',
    version: '9.3.0',
    builtWith: {
      'libvirt-devel': "Package 'libvirt', required by 'virtual:world', not found",
      gcc: "error: command 'gcc' failed: No such file or directory",
      'python3-devel': 'fatal error: Python.h: No such file or directory',
    },
  },
  { name: 'pyghmi', version: '1.5.61' },
  { name: 'pyzmq', version: '25.0.2' },
  {
    name: 'virtualbmc',
    version: '3.0.1',
    requires: ['cliff', 'libvirt-python', 'pyghmi', 'pyzmq'],
    commands: ['vbmc', 'vbmcd'],
  },
];

/** They come with the system's packages, and no newer version is offered. */
const PREINSTALLED: readonly Project[] = [
  { name: 'pip', version: '21.2.3' },
  { name: 'setuptools', version: '53.0.0' },
];

const fullName = ({ name, version }: Project) => `${name}-${version}`;
const folderOf = (project: Project) => `${SITE}/${fullName(project)}.dist-info`;
const installed = ({ machine }: Process) => INDEX.filter((project) => exists(machine, folderOf(project)));

async function install(
  process: Process,
  names: readonly string[],
  say: (line: string) => Promise<void>,
): Promise<void> {
  const wanted = new Set(names);
  const fresh: Project[] = [];
  for (const name of wanted) {
    const isNamed = (each: Project) => [each.name, `${each.name}==${each.version}`].includes(name.toLowerCase());
    const own = PREINSTALLED.find(isNamed);
    if (own) {
      await say(`Requirement already satisfied: ${name} in /usr/lib/python3.9/site-packages (${own.version})`);
      continue;
    }
    const isOnline = reachesSite(process, 'pypi.org');
    const project = (isOnline ? INDEX : installed(process)).find(isNamed);
    if (!project)
      refuse(
        `ERROR: Could not find a version that satisfies the requirement ${name} (from versions: none)\nERROR: No matching distribution found for ${name}${isOnline ? `\npip3: ${REST_OF_INDEX}` : ''}`,
      );
    for (const needed of project.requires ?? []) wanted.add(needed);
    if (installed(process).includes(project)) {
      await say(`Requirement already satisfied: ${name} in ${SITE} (${project.version})`);
      continue;
    }
    await say(
      `Collecting ${name}\n  Downloading ${fullName(project)}${project.builtWith ? '.tar.gz' : '-py3-none-any.whl'}`,
    );
    await process.sleep(project.builtWith ? 6000 : 500);
    const lacking = Object.entries(project.builtWith ?? {}).find(
      ([needed]) => !entryOf(process.machine.packages, needed),
    );
    if (lacking)
      refuse(
        `    Running setup.py install for ${name} ... error\n    ${lacking[1]}\nERROR: Command errored out with exit status 1`,
      );
    fresh.unshift(project);
  }
  if (fresh.length === 0) return;
  process.transact((world, machine) => {
    const time = world.epoch + world.now;
    for (const project of fresh) {
      makeDirectory(machine, folderOf(project), { time, parents: true });
      for (const name of project.commands ?? [])
        writeFile(machine, `/usr/local/bin/${name}`, '', { time, mode: 0o755, makeParents: true }).program = name;
    }
  });
  await say(
    `Installing collected packages: ${fresh.map(({ name }) => name).join(', ')}\nSuccessfully installed ${fresh.map(fullName).sort().join(' ')}`,
  );
}

async function uninstall(process: Process, name: string, isSure: boolean): Promise<void> {
  const project = installed(process).find((each) => each.name === name.toLowerCase());
  if (!project) return process.stderr.write(`WARNING: Skipping ${name} as it is not installed.\n`);
  await process.stdout.write(
    `Found existing installation: ${project.name} ${project.version}\nUninstalling ${fullName(project)}:\n${isSure ? '' : 'Proceed (Y/n)? '}`,
  );
  if (!isSure && !/^y?$/i.test((await process.stdin.readLine()) ?? 'n')) return;
  process.transact((world, machine) => {
    const time = world.epoch + world.now;
    removeDirectory(machine, folderOf(project), { time, recursive: true });
    for (const command of project.commands ?? []) removeFileIfThere(machine, `/usr/local/bin/${command}`, time);
  });
  await process.stdout.write(`  Successfully uninstalled ${fullName(project)}\n`);
}

export const pip = program(
  {
    options: optionList('-h, --help', '-V, --version', '-q, --quiet', harmless('-U, --upgrade'), '-y, --yes'),
    status: 2,
    answers: { help: USAGE, version: 'pip 21.2.3 from /usr/lib/python3.9/site-packages/pip (python 3.9)\n' },
  },
  async (process, given) => {
    const [verb = 'help', ...names] = given.operands;
    if (verb === 'help') return process.stdout.write(USAGE);
    if (verb === 'list') {
      const rows = [...PREINSTALLED, ...installed(process)].map(({ name, version }) => [name, version]).sort();
      return process.stdout.write(
        table(
          { between: ' ', rule: (widths) => widths.map((width) => '-'.repeat(width)).join(' ') },
          ['Package', 'Version'],
          rows,
        ),
      );
    }
    if (verb !== 'install' && verb !== 'uninstall')
      refuse(unsimulatedVerb('pip3', verb) ?? `ERROR: unknown command "${verb}"`);
    if (names.length === 0) refuse(`ERROR: You must give at least one requirement to ${verb} (see "pip help ${verb}")`);
    if (process.credentials.uid !== 0)
      refuse(`ERROR: Could not ${verb} packages due to an OSError: [Errno 13] Permission denied: '${SITE}'`);
    if (verb === 'install')
      await install(process, names, (line) => process.stdout.write(given.has('quiet') ? '' : `${line}\n`));
    else for (const name of names) await uninstall(process, name, given.has('yes'));
    await process.stderr.write(AS_ROOT);
  },
);
