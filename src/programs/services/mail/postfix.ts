/** Postfix's commands. */
import { byteLength } from '../../../machine/bytes';
import { FileError, readFile, writeFile } from '../../../machine/files';
import { addressesIn, header, stamp } from '../../../servers/postfix/message';
import { deliverLater, enqueue, flush, masterPid, queuedMail, removeMail } from '../../../servers/postfix/queue';
import { defaultSettings, MAIN_CF, Settings, writtenSettings } from '../../../servers/postfix/settings';
import { compileAliases } from '../../../servers/postfix/transports';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { type Given, letters } from '../../kit/options';
import { programName } from '../../kit/program';
import { refuse, tool } from '../../kit/refusal';
import { counted } from '../../kit/text';
import { changing } from '../../system/coreutils/common';

const EX = { usage: 64, unavailable: 69, temporary: 75 };

function fatal(process: Process, message: string, status = 1): never {
  return refuse(`${programName(process)}: fatal: ${message}`, status);
}

function change(process: Process, what: string, work: (world: World, machine: Machine) => unknown): void {
  try {
    process.transact(work);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    fatal(process, `${what}: ${error.text}`);
  }
}

function demandRoot(process: Process): void {
  if (process.credentials.uid !== 0) fatal(process, 'use of this command is reserved for the superuser');
}

async function printQueue({ machine, stdout, stderr }: Process): Promise<void> {
  if (masterPid(machine) === 0)
    await stderr.write('postqueue: warning: Mail system is down -- accessing queue directly\n');
  const mails = queuedMail(machine);
  if (mails.length === 0) return stdout.write('Mail queue is empty\n');
  const lines = mails.flatMap(({ id, text, arrived, sender, recipients }) => [
    `${id} ${`${byteLength(text)}`.padStart(8)} ${stamp(machine, arrived, '%a %b %e %H:%M:%S')}  ${sender || 'MAILER-DAEMON'}`,
    ...recipients.flatMap(({ address, reason }) => [
      ...(reason ? [`(${reason})`.padStart(79)] : []),
      ' '.repeat(41) + address,
    ]),
    '',
  ]);
  const kilobytes = mails.reduce((sum, { text }) => sum + byteLength(text), 0) >> 10;
  await stdout.write(`-Queue ID-  --Size-- ----Arrival Time---- -Sender/Recipient-------
${lines.join('\n')}\n-- ${kilobytes} Kbytes in ${counted(mails.length, 'Request')}.\n`);
}

function flushQueue(process: Process, id?: string): void {
  if (masterPid(process.machine) === 0)
    refuse('postqueue: fatal: Cannot flush mail queue - mail system is down', EX.unavailable);
  process.transact((world, machine) => (id === undefined ? flush(world, machine) : deliverLater(world, machine, id)));
}

async function submit(process: Process, given: Given): Promise<void> {
  const { user, uid } = process.credentials;
  if (given.operands.length === 0 && !given.has('t'))
    fatal(process, 'Recipient addresses must be specified on the command line or via the -t option', EX.temporary);
  const keepsDots = given.has('i') || given.values('o').includes('i');
  let text = '';
  for (
    let line = await process.stdin.readLine();
    line !== null && (keepsDots || line !== '.');
    line = await process.stdin.readLine()
  )
    text += `${line}\n`;
  const named = given.has('t') ? ['To', 'Cc', 'Bcc'].flatMap((name) => header(text, name) ?? []) : [];
  const recipients = [...given.operands, ...named].flatMap(addressesIn).map((address) => ({ address }));
  const sender = given.value('f') ?? given.value('r') ?? user;
  if (recipients.length === 0)
    fatal(process, `${sender}(${uid}): No recipient addresses found in message header`, EX.temporary);
  change(process, 'queue file write error', (world, machine) =>
    enqueue(world, machine, { sender, recipients, text, uid }),
  );
}

const MODES: Readonly<Record<string, string>> = { mailq: 'p', newaliases: 'i' };

export const sendmail = tool(
  { options: letters('b:f:io:qr:t'), usage: 'sendmail: fatal: usage: sendmail [options]\n', status: EX.usage },
  async (process, given) => {
    const mode = given.value('b') ?? MODES[programName(process)] ?? 'm';
    if (given.has('q')) flushQueue(process);
    else if (mode === 'm') await submit(process, given);
    else if (mode === 'p') await printQueue(process);
    else if (mode === 'i') {
      demandRoot(process);
      change(process, 'open /etc/aliases', compileAliases);
    } else fatal(process, `unsupported: -b${mode}`, EX.usage);
  },
);

export const postqueue = tool({ options: letters('fi:p') }, async (process, given) => {
  if (given.has('p')) await printQueue(process);
  else if (given.has('f') || given.has('i')) flushQueue(process, given.value('i'));
  else fatal(process, 'usage: postqueue -f | postqueue -i queueid | postqueue -p', EX.unavailable);
});

export const postsuper = tool({ options: letters('d:') }, async (process, given) => {
  demandRoot(process);
  const [ids, queues] = [given.values('d'), given.operands];
  const mails = queuedMail(process.machine)
    .filter(({ id }) => ids.includes(id) || ids.includes('ALL'))
    .filter(({ uid }) => queues.length === 0 || queues.includes(uid === undefined ? 'deferred' : 'maildrop'));
  for (const { id } of mails) {
    change(process, `remove ${id}`, (world, machine) => removeMail(world, machine, id));
    if (ids.includes(id)) await process.stderr.write(`postsuper: ${id}: removed\n`);
  }
  if (mails.length > 0) await process.stderr.write(`postsuper: Deleted: ${counted(mails.length, 'message')}\n`);
});

function edit(process: Process, operands: readonly string[], removes: boolean): void {
  change(process, `open ${MAIN_CF}.tmp`, (_world, machine) => {
    let text = readFile(machine, MAIN_CF).replace(/\n?$/, '\n');
    for (const operand of operands) {
      const [, name, value] =
        (removes ? /^(\w+)$/ : /^\s*(\w+)\s*=\s*(.*)$/).exec(operand) ??
        fatal(process, `missing '=' after attribute name: "${operand}"`);
      const line = removes ? '' : `${name} = ${value}\n`;
      const old = new RegExp(`^${name}[ \\t]*=.*\\n([ \\t].*\\n)*`, 'gm');
      text = old.test(text) ? text.replace(old, () => line) : text + line;
    }
    writeFile(machine, MAIN_CF, text, changing(process));
  });
}

export const postconf = tool({ options: letters('dehnxX') }, async (process, given) => {
  const { operands } = given;
  if (given.has('e') || given.has('X') || operands.some((each) => each.includes('=')))
    return edit(process, operands, given.has('X'));
  const { machine } = process;
  const [settings, defaults] = [new Settings(machine), defaultSettings(machine)];
  const shown = given.has('d') ? defaults : given.has('n') ? writtenSettings(machine) : settings.values;
  for (const name of operands.length > 0 ? operands : [...shown.keys()].sort()) {
    const value = given.has('x') ? settings.text(name) : shown.get(name);
    if (!settings.values.has(name)) await process.stderr.write(`postconf: warning: ${name}: unknown parameter\n`);
    else if (!defaults.has(name))
      await process.stderr.write(`postconf: warning: ${MAIN_CF}: unused parameter: ${name}=${value}\n`);
    else if (shown.has(name)) await process.stdout.write(`${given.has('h') ? value : `${name} = ${value}`.trim()}\n`);
  }
});

const DOINGS = new Map([
  ['start', 'starting'],
  ['stop', 'stopping'],
  ['reload', 'refreshing'],
]);

export const postfix = tool({ options: [] }, async (process, { operands: [verb = ''] }) => {
  demandRoot(process);
  const pid = masterPid(process.machine);
  const [who, what] = ['postfix/postfix-script:', 'the Postfix mail system'];
  if (verb === 'flush') return flushQueue(process);
  if (verb === 'check') return process.stderr.write((await process.capture(['postconf', '-n'])).stderr);
  if (verb === 'status') refuse(`${who} ${what} is ${pid ? `running: PID: ${pid}` : 'not running'}`, pid ? 0 : 1);
  const doing =
    DOINGS.get(verb) ?? refuse(`${who} fatal: usage: postfix start (or stop, reload, flush, check, status)`);
  if ((verb === 'start') === (pid !== 0)) refuse(`${who} fatal: ${what} is ${pid ? 'already' : 'not'} running`);
  await process.stderr.write(`${who} ${doing} ${what}\n`);
  return process.run(['systemctl', verb, 'postfix']);
});
