import { FileError, readFile, readFileIfThere, removeFile, writeFile } from '../../../machine/files';
import { type CibTarget, changeCib, cibTarget, readCib, shadowPath } from '../../../pacemaker/cib/access';
import { withBuildDefaults } from '../../../pacemaker/cib/build-defaults';
import { diffLines } from '../../../pacemaker/cib/change-log';
import { newCib } from '../../../pacemaker/cib/empty';
import { CibError } from '../../../pacemaker/cib/errors';
import { releaseOf } from '../../../pacemaker/release/profile';
import type { Process } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { formatXml } from '../../../xml/format';
import { parseXml } from '../../../xml/parse';
import { sameTree } from '../../../xml/tree';
import { descendant } from '../../../xml/walk';
import { glib } from '../../kit/dialects';
import { optionList, optionsIn, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { EX, refuse, releaseOptions, versionText } from './tool';

const COMMANDS = [
  'which',
  'display',
  'changes',
  'file',
  'create',
  'create-empty',
  'commit',
  'delete',
  'reset',
  'switch',
] as const;
/** Exit status: the output file is there already. */
const CANNOT_CREATE = 73;

type Command = (typeof COMMANDS)[number];

/** Synopsis as the real tool has it, explanations in our words. */
const USAGE = `crm_shadow - perform Pacemaker configuration changes in a sandbox

With a shadow copy the configuration tools work on a file, and the cluster is
left alone until the copy is committed.

Usage: crm_shadow <query>|<command> [options]
Options:
 -?, --help			Show this screen
 -$, --version			Show the version
 -V, --verbose			Tell more

Queries:
 -w, --which			Name of the copy in use
 -p, --display			Its contents
 -F, --file			Where it lies

Commands:
 -c, --create=value		A copy of the cluster's configuration
 -e, --create-empty=value	A copy with nothing in it
 -C, --commit=value		Give a copy to the cluster
 -D, --delete=value		Remove a copy
 -r, --reset=value		Begin again with the cluster's configuration
 -s, --switch=value		Use another copy

Additional Options:
 -f, --force			Do it all the same
 -b, --batch			No new shell
 -a, --all			With --commit: the status section too
 -v, --validate-with=value	Schema of an empty copy
`;

const OPTIONS = [...optionsIn(USAGE), ...optionList(unsimulated('-E, --edit', '-d, --diff'))];

/** One run: where the copy lies, and who does it. */
interface Run {
  process: Process;
  options: ParsedArgs;
  name: string;
  path: string;
}

/** `crm_shadow`: copies of the configuration to try things on. */
export const crmShadow = program(
  (process) => ({
    options: releaseOptions(process, 'crm_shadow', OPTIONS),
    ...(releaseOf(process.world).tools.uniformErrors ? { dialect: glib } : { usage: USAGE, status: EX.usage }),
    answers: { help: USAGE, version: versionText(process) },
  }),
  async (process, options) => {
    const given = options.given.findLast(({ key }) => (COMMANDS as readonly string[]).includes(key));
    if (!given || options.operands.length > 0) {
      await process.stderr.write(USAGE);
      return EX.usage;
    }
    const name = given.value ?? process.env.CIB_shadow ?? '';
    if (name === '') return refuse(process, 'crm_shadow', 'No active shadow configuration defined', EX.noSuch);
    const run = { process, options, name, path: shadowPath(process.env, name, process.cwd) };
    try {
      return await perform(run, given.key as Command);
    } catch (error) {
      if (error instanceof CibError)
        return refuse(process, 'crm_shadow', `Could not connect to CIB: ${error.message}`, error.status);
      if (error instanceof FileError)
        return refuse(process, 'crm_shadow', `Could not write '${run.path}': ${error.message}`, 4);
      throw error;
    }
  },
);

async function say(process: Process, text: string): Promise<number> {
  await process.stdout.write(text);
  return EX.ok;
}

const wordingOf = ({ world }: Process) => releaseOf(world).tools.shadow;

async function perform(run: Run, command: Command): Promise<number> {
  const { process, options, name, path } = run;
  const wording = wordingOf(process);
  const danger = wording.dangerous[command];
  if (danger && !options.has('force')) return refuse(process, 'crm_shadow', danger, EX.usage);
  switch (command) {
    case 'which':
      return say(process, `${name}\n`);
    case 'file':
      return say(process, `${path}\n`);
    case 'switch':
      return exists(run) ? begin(run, wording.switched) : missing(run);
    case 'display':
      return exists(run) ? say(process, formatXml(contents(run), releaseOf(process.world).cib.xmlStyle)) : missing(run);
    case 'changes':
      return exists(run) ? showChanges(run) : missing(run);
    case 'create':
    case 'create-empty':
    case 'reset':
      return create(run, command);
    case 'commit':
      return commit(run);
    case 'delete':
      return remove(run);
  }
}

function exists({ process, path }: Run): boolean {
  return readFileIfThere(process.machine, path) !== undefined;
}

function missing({ process, name }: Run): Promise<number> {
  return refuse(
    process,
    'crm_shadow',
    `Could not access shadow instance '${name}': No such file or directory`,
    EX.noSuch,
  );
}

function contents({ process, path }: Run): Element {
  return parseXml(readFile(process.machine, path, process.credentials), { comments: true });
}

/** Like diff, it exits with 1 if the copy differs from the cluster's CIB. */
async function showChanges(run: Run): Promise<number> {
  const { process } = run;
  const active = readCib(process.world, process.machineName, clusterTarget(run), client(run));
  const copy = contents(run);
  if (sameTree(active, copy)) return EX.ok;
  await say(process, `${diffLines(active, copy, releaseOf(process.world).cib.xmlStyle).join('\n')}\n`);
  return EX.error;
}

async function create(run: Run, command: 'create' | 'create-empty' | 'reset'): Promise<number> {
  const { process, options, name, path } = run;
  if (command === 'reset' && !exists(run)) return missing(run);
  if (command !== 'reset' && exists(run) && !options.has('force'))
    return refuse(process, 'crm_shadow', wordingOf(process).exists(name), CANNOT_CREATE);
  let cib: Element;
  if (command === 'create-empty') {
    cib = withBuildDefaults(newCib(0, releaseOf(process.world)), process.machine);
    const schema = options.value('validate-with');
    if (schema) cib.attributes['validate-with'] = schema;
    await process.stdout.write(`Created new ${cib.attributes['validate-with']} configuration\n`);
  } else cib = readCib(process.world, process.machineName, clusterTarget(run), client(run));
  process.transact((world, machine) => {
    writeFile(machine, path, formatXml(cib, releaseOf(process.world).cib.xmlStyle), {
      as: process.credentials,
      time: world.epoch + world.now,
      mode: 0o600,
    });
  });
  return begin(run, wordingOf(process).created);
}

/** What stands behind the copy: the cluster, or the file that CIB_file names. */
function clusterTarget({ process }: Run): CibTarget {
  return cibTarget({ CIB_file: process.env.CIB_file }, process.cwd);
}

function client({ process }: Run) {
  return { ...process.credentials, client: 'crm_shadow' };
}

/** Tells how to use the copy: in batch mode by words, otherwise by a shell of its own. */
async function begin({ process, options, name }: Run, words: string): Promise<number> {
  await process.stdout.write(wordingOf(process).setUp);
  if (options.has('batch') || !process.stdout.isTerminal || !process.tty)
    return say(process, `${words}\n${wordingOf(process).use(name)}\n`);
  await process.stdout.write(`Type Ctrl-D to exit the crm_shadow shell\n`);
  const child = await process.spawn(['bash', '--norc', '--noprofile'], {
    env: { ...process.env, PS1: `shadow[${name}] # `, CIB_shadow: name },
  });
  return child.wait();
}

async function remove({ process, path, name }: Run): Promise<number> {
  process.transact((world, machine) => {
    if (readFileIfThere(machine, path) !== undefined)
      removeFile(machine, path, { as: process.credentials, time: world.epoch + world.now });
  });
  return end(process, name);
}

async function end(process: Process, name: string): Promise<number> {
  if (process.env.CIB_shadow !== name) return EX.ok;
  return say(process, `${wordingOf(process).unset}\n`);
}

/** Puts the copy's configuration (with --all: the whole of it) in the cluster's place. */
async function commit(run: Run): Promise<number> {
  const { process, options, name } = run;
  if (!exists(run)) return missing(run);
  const cib = contents(run);
  const input = options.has('all') ? cib : descendant(cib, 'configuration');
  if (input)
    try {
      const section = options.has('all') ? undefined : 'configuration';
      process.transact((world) =>
        changeCib(world, process.machineName, clusterTarget(run), client(run), { kind: 'replace', section, input }),
      );
    } catch (error) {
      if (!(error instanceof CibError) || error.isUnconnected) throw error;
      const text = `Could not commit shadow instance '${name}' to the CIB: ${error.message}`;
      return refuse(process, 'crm_shadow', text, error.status);
    }
  return wordingOf(process).remindsOnCommit ? end(process, name) : EX.ok;
}
