import { byteLength } from '../../../machine/bytes';
import { FileError } from '../../../machine/files';
import { stamp } from '../../../servers/postfix/message';
import { deliverLater, flush, masterPid, queuedMail } from '../../../servers/postfix/queue';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { refuse } from '../../kit/errors';
import { programName } from '../../kit/program';
import { counted } from '../../kit/text';

export const EX = { usage: 64, unavailable: 69, temporary: 75 };

export function fatal(process: Process, message: string, status = 1): never {
  return refuse(`${programName(process)}: fatal: ${message}`, status);
}

export function change(process: Process, what: string, work: (world: World, machine: Machine) => unknown): void {
  try {
    process.transact(work);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    fatal(process, `${what}: ${error.text}`);
  }
}

export function demandRoot(process: Process): void {
  if (process.credentials.uid !== 0) fatal(process, 'use of this command is reserved for the superuser');
}

export async function printQueue({ machine, stdout, stderr }: Process): Promise<void> {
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

export function flushQueue(process: Process, id?: string): void {
  if (masterPid(process.machine) === 0)
    refuse('postqueue: fatal: Cannot flush mail queue - mail system is down', EX.unavailable);
  process.transact((world, machine) => (id === undefined ? flush(world, machine) : deliverLater(world, machine, id)));
}
