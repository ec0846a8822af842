import { entryOf } from '../../../../kernel/records';
import { readFile } from '../../../../machine/files';
import { readQuantity } from '../../../../machine/quantity';
import type { Process } from '../../../../shell/process';
import type { Machine } from '../../../../world/machine';
import { type Labelled, labels } from '../../../kit/labels';
import { formatSize, libvirtSize } from '../../../kit/size';
import { table } from '../../../kit/table';
import { virsh } from '../../../kit/table-styles';
import { absolute } from '../../../system/coreutils/common';
import type { Connection } from '../libvirt/connection';
import { findDomain } from '../libvirt/domain';
import { LibvirtError, onFiles } from '../libvirt/errors';
import type { Arguments } from './arguments';

/** One command as it was called. */
export interface Call {
  readonly process: Process;
  readonly libvirt: Connection;
  readonly args: Arguments;
  readonly isQuiet: boolean;
  /** The key that leaves a console, as `^]`. */
  readonly escape: string;
}

/** What a command prints. `done` only says that it has worked, and `--quiet` leaves it out. */
export type Answer = string | { readonly done: string };

/** Failures are thrown. */
export type Command = (call: Call) => Answer | Promise<Answer>;

/** Commands by their synopsis, as libvirt 9.0.0 has it, and behind two blanks what they do in our own words. */
export type Commands = Readonly<Record<string, Command>>;

export const done = (line: string): Answer => ({ done: `${line}\n` });

/** A command whose first operand is a domain. */
export function ofDomain(run: (guest: Machine, call: Call) => ReturnType<Command>): Command {
  return (call) => run(findDomain(call.libvirt.world, call.args.get('domain')), call);
}

export function listing({ isQuiet }: Call, headings: readonly string[], rows: readonly string[][]): string {
  return table(virsh, headings, rows, { headings: !isQuiet });
}

export const facts = (rows: readonly Labelled[]): string => labels(rows, { width: 16 });
export const lines = (texts: readonly string[]): string => texts.map((text) => `${text}\n`).join('');
export const yesNo = (value: unknown): string => (value ? 'yes' : 'no');
export const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);

export function prettySize(bytes: number, digits = 2): string {
  const units = [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB'];
  return bytes < 1024
    ? `${bytes.toFixed(digits)} B`
    : formatSize(bytes, { base: 1024, units, number: (value) => value.toFixed(digits) });
}

/** Whether something passes filters: of each group, one of the flags that were given must be true of it. */
export function passes(args: Arguments, ...groups: readonly Record<string, unknown>[]): boolean {
  return groups.every((group) => {
    const asked = Object.keys(group).filter(args.has);
    return asked.length === 0 || asked.some((flag) => entryOf(group, flag));
  });
}

export function exclusive(args: Arguments, first: string, ...others: readonly string[]): void {
  const other = args.has(first) && others.find(args.has);
  if (other) throw new LibvirtError(`Options --${first} and --${other} are mutually exclusive`);
}

/** The definitions that `--live`, `--config`, `--persistent` and `--current` mean. */
export function scopeOf(args: Arguments, isActive: boolean): ('live' | 'config')[] {
  exclusive(args, 'current', 'live', 'config', 'persistent');
  const live = args.has('live') || (isActive && (args.has('persistent') || !args.has('config')));
  return !live ? ['config'] : args.has('config') || args.has('persistent') ? ['config', 'live'] : ['live'];
}

export function numberOf(args: Arguments, name: string): number | undefined {
  const text = args.value(name);
  if (text === undefined) return undefined;
  if (!/^\d{1,15}$/.test(text))
    throw new LibvirtError(`Numeric value '${text}' for <${name}> option is malformed or out of range`);
  return Number(text);
}

/** `api` is libvirt's name for the request. */
export function mustWrite({ readOnly }: Connection, api: string): void {
  if (readOnly) throw new LibvirtError(`operation forbidden: read only access prevents ${api}`);
}

/** Bytes of an operand that counts KiB unless it says otherwise. */
export function scaled(args: Arguments, name: string): number {
  const bytes = readQuantity(args.get(name), libvirtSize);
  if (bytes === undefined || bytes > 2 ** 53)
    throw new LibvirtError(
      `Scaled numeric value '${args.get(name)}' for <${name}> option is malformed or out of range`,
    );
  return bytes;
}

export function fileText(process: Process, path: string): string {
  return onFiles(`Failed to open file '${path}'`, () =>
    readFile(process.machine, absolute(process, path), process.credentials),
  );
}
