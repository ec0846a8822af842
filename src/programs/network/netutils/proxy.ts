import { entryOf } from '../../../kernel/records';
import { noticeNotSimulated } from '../../../machine/support-notice';
import type { Process } from '../../../shell/process';

/** Reports that a web client connects directly, although its environment names a proxy for the scheme. */
export function noticeProxy(process: Process, client: string, scheme: string): void {
  const names = [`${scheme}_proxy`, 'all_proxy'].flatMap((name) => [name, name.toUpperCase()]);
  const variable = names.find((name) => entryOf(process.env, name));
  if (variable) process.transact((world, { name }) => noticeNotSimulated(world, name, `${variable} for ${client}`));
}
