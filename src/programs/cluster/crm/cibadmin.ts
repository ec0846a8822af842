import { recover } from '../../../kernel/expected-errors';
import { FileError, normalizePath } from '../../../machine/files';
import { withoutUtf16 } from '../../../machine/utf16';
import { changeCib, cibTarget, readCib } from '../../../pacemaker/cib/access';
import { aclGroupsOf } from '../../../pacemaker/cib/acl';
import { withBuildDefaults } from '../../../pacemaker/cib/build-defaults';
import { diskDigest, wireDigest } from '../../../pacemaker/cib/digest';
import { newCib } from '../../../pacemaker/cib/empty';
import { CibError } from '../../../pacemaker/cib/errors';
import type { CibOperation } from '../../../pacemaker/cib/operations';
import { findSection, sectionPath } from '../../../pacemaker/cib/sections';
import { readXmlFile } from '../../../pacemaker/cib/xml-file';
import { releaseOf } from '../../../pacemaker/release/profile';
import type { Process, Program } from '../../../shell/process';
import type { Element } from '../../../world/xml';
import { formatXml } from '../../../xml/format';
import { parseXml, XmlError } from '../../../xml/parse';
import { elementAt, withAttributes } from '../../../xml/tree';
import { describePath, selectPaths, XPathError } from '../../../xml/xpath';
import { glib } from '../../kit/dialects';
import { exitWith, failWith } from '../../kit/errors';
import { optionsIn, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { type AccessStyle, accessView } from './access-view';
import { checkEnvironment } from './environment';
import { awaitDaemons } from './hung-daemons';
import { EX, refuse, releaseOptions, versionText } from './tool';

const COMMANDS = [
  'upgrade',
  'query',
  'erase',
  'bump',
  'create',
  'modify',
  'patch',
  'replace',
  'delete',
  'delete-all',
] as const;
type Command = (typeof COMMANDS)[number] | 'empty' | 'md5-sum' | 'md5-sum-versioned';

/** Synopsis as the real tool has it, explanations in our words. */
const USAGE = `cibadmin - query and edit the Pacemaker configuration
Usage: cibadmin <command> [options]
Options:
 -?, --help		Show this screen
 -$, --version		Show the version
 -V, --verbose		Tell more

Commands:
 -u, --upgrade		Upgrade to the newest schema
 -Q, --query		Print the CIB or a part of it
 -E, --erase		Remove everything
 -B, --bump		Raise the epoch by 1
 -C, --create		Add an object that isn't there yet
 -M, --modify		Change an object that is there
 -P, --patch		Apply a difference
 -R, --replace		Put an object in place of another
 -D, --delete		Delete the first object that fits
 -d, --delete-all	With --xpath: delete all that fit
 -a, --empty		Print an empty CIB
 -5, --md5-sum		Digest as on disk
 -6, --md5-sum-versioned	Digest as between nodes
 -S, --show-access[=value]	Show what an ACL allows

Additional options:
 -f, --force
 -t, --timeout=value	Seconds to wait
 -U, --user=value	Act with this user's rights
 -s, --sync-call	Wait for the result
 -l, --local		Here only
 -c, --allow-create	Let --modify create
 -n, --no-children	Without what is below

Data:
 -X, --xml-text=value	XML from the command line
 -x, --xml-file=value	XML from a file
 -p, --xml-pipe		XML from standard input

 -o, --scope=value	Section of the CIB
 -A, --xpath=value	XPath instead of --scope
 -e, --node-path	Paths of the matches
 -N, --node=value	Host to ask
`;

const OPTIONS = optionsIn(USAGE);

/** `cibadmin`: queries and changes the CIB. */
export const cibadmin: Program = async (process) => {
  const { tools } = releaseOf(process.world);
  const options = await readCommandLine(process, {
    options: releaseOptions(process, 'cibadmin', OPTIONS),
    ...(tools.uniformErrors ? { dialect: glib } : { usage: USAGE, status: EX.usage }),
    answers: { help: USAGE, version: versionText(process) },
  });
  if (typeof options === 'number') return options;
  if (!(await checkEnvironment(process, options))) return EX.disconnected;
  const command = commandOf(options);
  if (command === null || (options.operands.length > 0 && command !== 'empty')) {
    const stray = options.operands.length > 0 ? `non-option ARGV-elements: ${options.operands.join(' ')}\n` : '';
    const reason = tools.uniformErrors ? `cibadmin: ${stray || 'Must specify a command option\n'}\n` : stray;
    await process.stderr.write(reason + (tools.uniformErrors ? USAGE.slice(USAGE.indexOf('Usage:')) : USAGE));
    return EX.usage;
  }
  if (command === 'empty') {
    const schema = options.value('empty') ?? options.operands[0];
    const cib = withBuildDefaults(newCib(1, releaseOf(process.world)), process.machine);
    await process.stdout.write(
      formatXml(withAttributes(cib, schema ? { 'validate-with': schema } : {}), releaseOf(process.world).cib.xmlStyle),
    );
    return EX.ok;
  }
  const dangerous = command === 'erase' || command === 'upgrade' || command === 'delete-all';
  if (dangerous && !options.has('force')) return refuse(process, 'cibadmin', tools.cibadmin.dangerous, EX.unsafe);
  const scope = options.value('scope');
  if (scope && scope !== 'all' && scope !== 'cib' && sectionPath(scope).length === 0 && tools.cibadmin.badScope)
    await process.stderr.write(`${tools.cibadmin.badScope(scope)}\n`);
  if (cibTarget(process.env, process.cwd).kind === 'live') await awaitDaemons(process, 'cibadmin');
  return runCommand(process, command, options);
};

function commandOf(options: ParsedArgs): Command | null {
  const known: readonly string[] = [...COMMANDS, 'empty', 'md5-sum', 'md5-sum-versioned'];
  const found = options.given.findLast((option) => known.includes(option.key));
  return found ? (found.key as Command) : options.has('show-access') ? 'query' : null;
}

async function runCommand(process: Process, command: Command, options: ParsedArgs): Promise<number> {
  const input = await readInput(process, options);
  if (input === 'unreadable') return EX.config;
  if (command === 'md5-sum' || command === 'md5-sum-versioned') return digest(process, command, input);
  const target = cibTarget(process.env, process.cwd);
  const mayImpersonate = target.kind === 'file' || process.credentials.uid === 0;
  const user = options.value('user') ?? (mayImpersonate ? process.env.CIB_user : undefined);
  const client = { ...process.credentials, client: 'cibadmin', user: user ?? process.credentials.user };
  if (options.has('show-access') && !options.value('user'))
    return refuse(process, 'cibadmin', 'The supplied command requires -U user specified.', EX.usage);
  try {
    if (options.has('show-access') && command === 'query') {
      const cib = readCib(process.world, process.machineName, target, { ...client, user: process.credentials.user });
      return await showAccess(process, cib, options);
    }
    if (command === 'query')
      return await query(process, readCib(process.world, process.machineName, target, client), options);
    const operation = operationOf(command, options, input);
    if (operation === null) {
      readCib(process.world, process.machineName, target, client);
      throw new CibError('EINVAL');
    }
    process.transact((world) => changeCib(world, process.machineName, target, client, operation));
    return EX.ok;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    // Only the daemon minds an upgrade that has nothing to do.
    if (error.code === 'schema-unchanged' && target.kind === 'file') return EX.ok;
    return complain(process, error);
  }
}

/** Marks what the user of -U may do; colours are for terminals, unless they are asked for. */
async function showAccess(process: Process, cib: Element, options: ParsedArgs): Promise<number> {
  const user = options.value('user') ?? '';
  const style = ['text', 'color', 'namespace'].find((each) => each === options.value('show-access')) as
    | AccessStyle
    | undefined;
  const view = accessView(
    cib,
    user,
    aclGroupsOf(process.machine, user),
    style ?? (process.stdout.isTerminal ? 'color' : 'text'),
    releaseOf(process.world).cib.xmlStyle,
  );
  if (view === null) {
    const message = `Could not evaluate access per request (${user}, error: Already in requested state)`;
    return refuse(process, 'cibadmin', message, EX.config);
  }
  await process.stdout.write(view);
  return EX.ok;
}

async function complain(process: Process, error: CibError): Promise<number> {
  if (error.isUnconnected)
    return failWith(
      process,
      `Could not connect to the CIB: ${error.message}\n${releaseOf(process.world).tools.cibadmin.initFailed(error.message)}`,
      error.status,
    );
  if (error.details.stdout) await process.stdout.write(error.details.stdout);
  if (error.details.stderr) await process.stderr.write(error.details.stderr);
  return failWith(process, `Call failed: ${error.message}`, error.status);
}

/** The XML of -X, -x or -p; a broken one counts as far as it could be read, as libxml2 recovers. */
async function readInput(process: Process, options: ParsedArgs): Promise<Element | undefined | 'unreadable'> {
  const text = options.value('xml-text');
  const file = options.value('xml-file');
  if (text !== undefined && text !== null) return parseInput(process, text, 'input string');
  if (file !== undefined && file !== null) {
    let content: string;
    try {
      content = readXmlFile(process.machine, normalizePath(file, process.cwd), process.credentials);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await refuse(process, 'cibadmin', `Couldn't parse input from ${file}.`, EX.config);
      return 'unreadable';
    }
    return parseInput(process, content, file);
  }
  if (options.has('xml-pipe')) return parseInput(process, await process.stdin.readAll(), 'STDIN');
  return undefined;
}

async function parseInput(process: Process, text: string, source: string): Promise<Element | 'unreadable'> {
  try {
    return parseXml(withoutUtf16(text), { comments: true });
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    if (error.partial && releaseOf(process.world).cib.recoversXml) return error.partial;
    await refuse(process, 'cibadmin', `Couldn't parse input from ${source}.`, EX.config);
    return 'unreadable';
  }
}

async function digest(process: Process, command: Command, input: Element | undefined): Promise<number> {
  const wording = releaseOf(process.world).tools.cibadmin;
  if (!input) return refuse(process, 'cibadmin', wording.noDigestInput, EX.usage);
  if (command === 'md5-sum') {
    await process.stderr.write('Digest: ');
    await process.stdout.write(`${diskDigest(input)}\n`);
  } else {
    await process.stderr.write(wording.versionedDigest(input.attributes.crm_feature_set ?? ''));
    await process.stdout.write(`${wireDigest(input)}\n`);
  }
  return EX.ok;
}

async function query(process: Process, cib: Element, options: ParsedArgs): Promise<number> {
  const bare = (element: Element) => (options.has('no-children') ? { ...element, children: [] } : element);
  const xpath = options.value('xpath');
  if (xpath === undefined || xpath === null) {
    const section = findSection(cib, options.value('scope') ?? undefined);
    if (!section) throw new CibError('ENXIO');
    await process.stdout.write(formatXml(bare(section), releaseOf(process.world).cib.xmlStyle));
    return EX.ok;
  }
  const paths = pathsOf(cib, xpath);
  if (paths.length === 0) throw new CibError('ENXIO');
  if (options.has('node-path'))
    return exitWith(process, paths.map((path) => `${describePath(cib, path)}\n`).join(''), EX.ok);
  const found = paths.map((path) => bare(elementAt(cib, path)));
  const [only, ...others] = found;
  const shown = only && others.length === 0 ? only : { name: 'xpath-query', attributes: {}, children: found };
  await process.stdout.write(formatXml(shown, releaseOf(process.world).cib.xmlStyle));
  return EX.ok;
}

/** A wrong expression selects nothing. */
function pathsOf(cib: Element, xpath: string) {
  return recover(XPathError, [], () => selectPaths(cib, xpath));
}

/** The change that a command asks for; null where it needs XML and got none. */
function operationOf(command: Command, options: ParsedArgs, input: Element | undefined): CibOperation | null {
  const section = options.value('scope') ?? undefined;
  const xpath = options.value('xpath') ?? undefined;
  switch (command) {
    case 'erase':
      return { kind: 'erase' };
    case 'bump':
      return { kind: 'bump' };
    case 'upgrade':
      return { kind: 'upgrade' };
    case 'delete':
    case 'delete-all':
      if (xpath !== undefined) return { kind: 'delete', xpath, all: command === 'delete-all' };
      return input ? { kind: 'delete', section, input } : null;
    case 'create':
      return input ? { kind: 'create', section, input } : null;
    case 'patch':
      return input ? { kind: 'patch', input } : null;
    case 'modify':
      return input ? { kind: 'modify', section, input, xpath, allowCreate: options.has('allow-create') } : null;
    case 'replace':
      return input ? { kind: 'replace', section, input, xpath } : null;
    default:
      return null;
  }
}
