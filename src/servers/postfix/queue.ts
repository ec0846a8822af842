/** The queue is files, so it outlasts a boot: what sendmail has dropped, and what Postfix has taken on. */

import { schedule } from '../../kernel/events';
import { recover } from '../../kernel/expected-errors';
import { randomHex } from '../../kernel/random';
import { peekInode, readFileIfThere, removeFileIfThere, writeFile } from '../../machine/files';
import { fsync } from '../../storage/fsync';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

declare module '../../kernel/events' {
  interface EventMap {
    /** It is time to try to deliver a mail. */
    'postfix.deliver': { machine: string; id: string };
  }
}

export const UNIT = 'postfix.service';
const SPOOL = '/var/spool/postfix';
const FOLDERS = ['maildrop', 'deferred'];
const PICKUP_MS = 20;

export interface Mail {
  readonly id: string;
  /** Unix ms. */
  readonly arrived: number;
  /** Empty for a bounce, which nobody answers. */
  readonly sender: string;
  /** Who hasn't got it yet, and why not. */
  readonly recipients: readonly { readonly address: string; readonly reason?: string }[];
  readonly text: string;
  /** Whose sendmail has dropped it, until Postfix picks it up. */
  readonly uid?: number;
}

export const masterPid = ({ units }: Machine): number => units[UNIT]?.mainPid ?? 0;

export function findMail(machine: Machine, id: string): Mail | undefined {
  const [text] = FOLDERS.flatMap((folder) => readFileIfThere(machine, `${SPOOL}/${folder}/${id}`) ?? []);
  return recover(SyntaxError, undefined, () => {
    const mail = JSON.parse(text ?? 'null') as Mail | null;
    return mail?.id === id && Array.isArray(mail.recipients) ? mail : undefined;
  });
}

export function queuedMail(machine: Machine): Mail[] {
  const ids = FOLDERS.flatMap((folder) => {
    const inode = peekInode(machine, `${SPOOL}/${folder}`);
    return inode?.kind === 'directory' ? Object.keys(inode.entries) : [];
  });
  return ids.flatMap((id) => findMail(machine, id) ?? []).sort((a, b) => a.arrived - b.arrived);
}

export function removeMail(world: World, machine: Machine, id: string): void {
  for (const folder of FOLDERS) removeFileIfThere(machine, `${SPOOL}/${folder}/${id}`, world.epoch + world.now);
}

export function deliverLater(world: World, { name }: Machine, id: string, delay = PICKUP_MS): void {
  schedule(world, delay, 'postfix.deliver', { machine: name, id }, { key: `postfix/${name}/${id}`, machine: name });
}

/** Throws FileError. */
export function keepMail(world: World, machine: Machine, mail: Mail): void {
  const time = world.epoch + world.now;
  const folder = mail.uid === undefined ? 'deferred' : 'maildrop';
  writeFile(machine, `${SPOOL}/${folder}/${mail.id}`, JSON.stringify(mail), { time, mode: 0o700, makeParents: true });
  if (folder === 'deferred') removeFileIfThere(machine, `${SPOOL}/maildrop/${mail.id}`, time);
  fsync(world, machine, `${SPOOL}/${folder}/${mail.id}`);
}

/** Gives the mail's id. Throws FileError. */
export function enqueue(world: World, machine: Machine, mail: Omit<Mail, 'id' | 'arrived'>): string {
  const id = randomHex(world, 10).toUpperCase();
  keepMail(world, machine, { ...mail, id, arrived: world.epoch + world.now });
  deliverLater(world, machine, id);
  return id;
}

export function flush(world: World, machine: Machine): void {
  for (const { id } of queuedMail(machine)) deliverLater(world, machine, id);
}
