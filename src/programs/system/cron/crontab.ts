import manualPage from '../../../../content/man/commands/crontab.txt?raw';
import { randomWord } from '../../../kernel/random';
import { findUser } from '../../../machine/accounts';
import {
  changeTime,
  FileError,
  peekInode,
  readFile,
  readFileIfThere,
  removeFileIfThere,
  writeFile,
} from '../../../machine/files';
import { logTo } from '../../../machine/log';
import type { Process, Program } from '../../../shell/process';
import { helpFrom } from '../../kit/help';
import { letters, UsageError } from '../../kit/options';
import { programName, readCommandLine } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { absolute, changing, unixNow } from '../coreutils/common';
import { spoolOf } from './daemon';
import { readTable } from './table';

const USAGE = helpFrom(manualPage, 'Usage:\n crontab [options] file\n crontab [options]\n crontab -n [hostname]');

/** Ends the program with a message. */
class CrontabError extends Error {}

const wrongUse = (said: string) => new CrontabError(`crontab: usage error: ${said}\n${USAGE}`);

/** Whose table is worked on, by whom. */
interface Job {
  readonly process: Process;
  readonly user: string;
  readonly path: string;
}

function log({ process, user }: Job, event: string): void {
  const message = `(${process.credentials.user}) ${event} (${user})`;
  process.transact((world, machine) => logTo(world, machine, { identifier: 'crontab', pid: process.pid, message }));
}

/** /etc/cron.allow names who may; without it, /etc/cron.deny who may not; without both, only root may. */
function isAllowed({ machine, credentials }: Process): boolean {
  const names = (path: string) =>
    readFileIfThere(machine, path)
      ?.split('\n')
      .map((line) => line.trim());
  const [allowed, denied] = [names('/etc/cron.allow'), names('/etc/cron.deny')];
  if (allowed) return allowed.includes(credentials.user);
  return denied ? !denied.includes(credentials.user) : credentials.uid === 0;
}

/** What is wrong with a table, as crontab says it; it stops at the first mistake. */
function mistakeIn(text: string, name: string): string | null {
  const [first] = readTable(text, false).mistakes;
  return first ? `"${name}":${first.line}: ${first.message}\n` : null;
}

/** Puts a new table in place; false: it has mistakes. */
async function replace(job: Job, text: string, name: string): Promise<boolean> {
  const { process, user, path } = job;
  const mistake = mistakeIn(text, name);
  if (mistake !== null) {
    await process.stderr.write(`${mistake}Invalid crontab file, can't install.\n`);
    return false;
  }
  process.transact((_world, machine) => {
    const { uid = 0, gid = 0 } = findUser(machine, user) ?? {};
    writeFile(machine, path, text, { time: unixNow(process), mode: 0o600, uid, gid });
  });
  log(job, 'REPLACE');
  return true;
}

async function list(job: Job): Promise<void> {
  log(job, 'LIST');
  const text = readFileIfThere(job.process.machine, job.path);
  if (text === undefined) throw new CrontabError(`no crontab for ${job.user}\n`);
  await job.process.stdout.write(text);
}

async function remove(job: Job, asks: boolean): Promise<void> {
  const { process, user, path } = job;
  if (asks) {
    await process.stdout.write(`crontab: really delete ${user}'s crontab? `);
    if (!/^y/i.test((await process.stdin.readLine()) ?? '')) return;
  }
  log(job, 'DELETE');
  const wasThere = process.transact((_world, machine) => removeFileIfThere(machine, path, unixNow(process)));
  if (!wasThere) throw new CrontabError(`no crontab for ${user}\n`);
}

async function edit(job: Job): Promise<void> {
  const { process, user, path } = job;
  log(job, 'BEGIN EDIT');
  const present = readFileIfThere(process.machine, path);
  if (present === undefined) await process.stderr.write(`no crontab for ${user} - using an empty one\n`);
  const draft = process.transact((world, machine) => {
    const name = `/tmp/crontab.${randomWord(world).toString(36).padStart(6, 'x').slice(-6)}`;
    writeFile(machine, name, present ?? '', { ...changing(process), mode: 0o600 });
    // So that it shows whether an editor has written it.
    changeTime(machine, name, { time: 0 });
    return name;
  });
  const drop = () => process.transact((_world, machine) => removeFileIfThere(machine, draft, unixNow(process)));
  const editor = process.env.VISUAL || process.env.EDITOR || '/usr/bin/vi';
  for (;;) {
    const status = await process.run(['/bin/sh', '-c', `${editor} ${draft}`]);
    if (status !== 0) {
      drop();
      throw new CrontabError(`crontab: "${editor}" exited with status ${status}\n`);
    }
    const hasChanged = peekInode(process.machine, draft)?.mtime !== 0;
    await process.stderr.write(`crontab: ${hasChanged ? 'installing new crontab' : 'no changes made to crontab'}\n`);
    if (!hasChanged || (await replace(job, readFile(process.machine, draft), draft))) break;
    if (await retries(process)) continue;
    await process.stderr.write(`crontab: edits left in ${draft}\n`);
    log(job, 'END EDIT');
    return;
  }
  drop();
  log(job, 'END EDIT');
}

/** Which of several machines that share their tables runs them: for a crond that was started with `-c`. */
async function hostOfTables({ process }: Job, sets: boolean, name = process.machine.hostname): Promise<void> {
  const path = `${spoolOf(process.machine)}/.cron.hostname`;
  if (sets) {
    if (process.credentials.uid !== 0) throw new CrontabError('must be privileged to set host with -n\n');
    storeFile(process, path, `${name}\n`, { time: unixNow(process), mode: 0o600 });
    return;
  }
  const host = readFileIfThere(process.machine, path);
  if (host === undefined) throw new CrontabError(`File ${path} not found\n`);
  await process.stdout.write(host);
}

async function retries({ stdin, stdout, stderr }: Process): Promise<boolean> {
  for (;;) {
    await stdout.write('Do you want to retry the same edit? (Y/N) ');
    const answer = await stdin.readLine();
    if (answer === null || /^n/i.test(answer)) return false;
    if (/^y/i.test(answer)) return true;
    await stderr.write('Enter Y or N\n');
  }
}

/** The text of a new table, from a file or from standard input. */
async function newTable(process: Process, name: string): Promise<string> {
  if (name === '-') return process.stdin.readAll();
  try {
    return readFile(process.machine, absolute(process, name), process.credentials);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.code === 'EISDIR') throw new CrontabError(`invalid crontab file: '${name}' is a directory\n`);
    throw new CrontabError(`${name}: ${error.text}\n`);
  }
}

async function act(process: Process): Promise<void> {
  const given = await readCommandLine(process, {
    options: letters('u:lerisncx:VT', { harmless: 's' }),
    exitOnError: false,
  });
  const { credentials, machine } = process;
  const operations = given.given.filter(({ key }) => 'lerncT'.includes(key));
  if (given.has('u') && credentials.uid !== 0) throw new CrontabError('must be privileged to use -u\n');
  const user = given.value('u') ?? credentials.user;
  if (!findUser(machine, user)) throw new CrontabError(`crontab:  user \`${user}' unknown\n`);
  if (operations.length > 1) throw wrongUse('only one operation permitted');
  if (given.has('V')) {
    await process.stdout.write('cronie 1.5.7\n');
    return;
  }
  const operation = operations[0]?.key;
  const takesFile = operation === undefined || operation === 'T';
  const [name = takesFile && !process.stdin.isTerminal ? '-' : undefined] = given.operands;
  if (given.operands.length > (takesFile || operation === 'n' ? 1 : 0))
    throw wrongUse('no arguments permitted after this option');
  if (takesFile && name === undefined) throw wrongUse('file name or - (for stdin) must be specified');
  const text = takesFile ? await newTable(process, name ?? '-') : '';
  if (!isAllowed(process)) {
    throw new CrontabError(
      `You (${credentials.user}) are not allowed to use this program (crontab)\nSee crontab(1) for more information\n`,
    );
  }
  const job = { process, user, path: `${spoolOf(machine)}/${user}` };
  if (operation === 'l') await list(job);
  else if (operation === 'r') await remove(job, given.has('i'));
  else if (operation === 'e') await edit(job);
  else if (operation === 'c' || operation === 'n') await hostOfTables(job, operation === 'n', name);
  else if (operation === 'T') {
    const mistake = mistakeIn(text, name ?? '-');
    if (mistake !== null) throw new CrontabError(`${mistake}Invalid crontab file. Syntax issues were found.\n`);
    await process.stderr.write('No syntax issues were found in the crontab file.\n');
  } else if (!(await replace(job, text, name ?? '-'))) throw new CrontabError('');
}

/** crontab: the table of commands that cron runs for a user. */
export const crontab: Program = async (process) => {
  try {
    await act(process);
    return 0;
  } catch (error) {
    if (error instanceof UsageError) {
      await process.stderr.write(
        `${programName(process)}: ${error.message}\n${wrongUse('unrecognized option').message}`,
      );
      return 1;
    }
    if (!(error instanceof CrontabError)) throw error;
    await process.stderr.write(error.message);
    return 1;
  }
};
