import { notSimulated } from '../../../kernel/support';
import type { Process, Program } from '../../../shell/process';
import { LiveStore } from './cib/live';
import { type CibStore, FileStore } from './cib/store';
import { type Installation, Pcs } from './context';
import { LibraryError, PcsError, UsageScreenError } from './errors';
import { type CommandLine, Options, parseCommandLine, parseTimeout } from './options';
import { applyChanges } from './profile/changes';
import { loadProfile } from './profile/profile';
import { reportLine } from './reports';
import { needsRoot, runThroughPcsd } from './root';
import { route } from './router';
import { loadSection, sectionNames } from './sections';

/** What Python needs to start and read its modules, before pcs does anything, in ms. */
const START_MS = 560;

/** Makes the program for an installation; conformance runs bring their own. */
export function pcsProgram(parts: Installation): Program {
  return async (process) => {
    const profile = await loadProfile(process.world.tools, process.machine);
    const pcs = new Pcs(process, new Options(new Map()), parts, new LiveStore(process), profile);
    let status: number;
    try {
      status = await run(pcs);
    } catch (failure) {
      status = await explain(pcs, failure);
    }
    await pcs.flush();
    if (status !== 0 && process.isHeadless) await noteRemovedSyntax(process);
    return status;
  };
}

async function noteRemovedSyntax(process: Process): Promise<void> {
  const { removedSyntaxNote } = await import('./profile/removed-syntax-note');
  const note = await removedSyntaxNote(process.argv.slice(1), process.world.tools, process.machine);
  if (note) process.addNote(note);
}

async function run(shell: Pcs): Promise<number> {
  const { process, profile } = shell;
  if (process.isHeadless) {
    const { laterSyntaxError } = await import('./profile/later-syntax-error');
    const message = await laterSyntaxError(process.argv.slice(1), process.world.tools, process.machine);
    if (message !== undefined) throw new PcsError(message);
  }
  const line = parseCommandLine(process.argv.slice(1), profile.commandLine.options);
  for (const note of line.notes) shell.note(note);
  const { options, words } = line;
  if (options.has('-h') || options.has('--help')) {
    const known = words[0] !== undefined && sectionNames.includes(words[0]);
    shell.raw(known ? await profile.help.usage(words[0], words.slice(1)) : await profile.help.usage(undefined));
    return 0;
  }
  if (options.has('--version')) return version(shell, options);
  if (options.has('--debug')) shell.note(`pcs: warning: ${notSimulated('option --debug')}`);
  await shell.sleep(START_MS);
  checkTimeout(options);
  const [section, ...rest] = words;
  if (section === undefined) throw new UsageScreenError([]);
  if (section === 'help') {
    shell.raw(await profile.help.usage(undefined));
    return 0;
  }
  const router = await loadSection(section);
  if (!router) throw new UsageScreenError([]);
  const call = callContext(shell, line);
  try {
    if (!shell.isRoot && needsRoot(words)) return await runThroughPcsd(call, words);
    return await route(call, applyChanges(router, section, profile.commands), [section], rest);
  } finally {
    await call.flush();
  }
}

/** The same call, now with its options and the CIB that it is about. */
function callContext(shell: Pcs, line: CommandLine): Pcs {
  const file = line.options.value('-f');
  const { process } = shell;
  const store: CibStore = file === undefined ? new LiveStore(process) : new FileStore(process, file);
  return new Pcs(process, line.options, shell.installation, store, shell.profile);
}

async function version(pcs: Pcs, options: Options): Promise<number> {
  pcs.print(pcs.profile.commandLine.version);
  if (options.has('--full')) pcs.print((await pcs.profile.help.capabilities()).join(' '));
  return 0;
}

function checkTimeout(options: Options): void {
  const value = options.value('--request-timeout');
  if (value === undefined) return;
  if (!/^\d+$/.test(value) || parseTimeout(value) === 0) {
    throw new PcsError(`'${value}' is not a valid --request-timeout value, use a positive integer`);
  }
}

/** Prints a failed command's error and returns its exit status. Internal errors propagate. */
async function explain(pcs: Pcs, failure: unknown): Promise<number> {
  if (failure instanceof PcsError) {
    pcs.note(`Error: ${failure.message}`);
    return failure.status;
  }
  if (failure instanceof UsageScreenError) {
    if (failure.complaint !== null) pcs.note(`Error: ${failure.complaint}`);
    pcs.rawNote(await pcs.profile.help.usage(failure.words[0], failure.words.slice(1)));
    return 1;
  }
  if (failure instanceof LibraryError) {
    for (const report of failure.reports) pcs.note(reportLine(report));
    if (failure.reports.length === 0) pcs.note('Error: Errors have occurred, therefore pcs is unable to continue');
    return 1;
  }
  throw failure;
}
