import type { Machine } from '../world/machine';
import { peekInode } from './files';

export const CONFIG = '/etc/rsyslog.conf';
const DROP_INS = '/etc/rsyslog.d';

/** Matches an rsyslog rule of the form `SELECTOR FILE`, such as `*.info;cron.none /var/log/messages`. */
export const RULE = /^([\w*,]+\.[\w*=!.,;]+)\s+-?(\/\S+)$/;

interface Line {
  readonly text: string;
  readonly file: string;
  /** When the file was last changed, in Unix ms. */
  readonly since: number;
}

export function configuration(machine: Machine): Line[] {
  const folder = peekInode(machine, DROP_INS);
  const names =
    folder?.kind === 'directory' ? Object.keys(folder.entries).filter((name) => name.endsWith('.conf')) : [];
  return [...names.sort().map((name) => `${DROP_INS}/${name}`), CONFIG].flatMap((file) => {
    const inode = peekInode(machine, file);
    const lines = inode?.kind === 'file' ? inode.content.split('\n').map((line) => line.trim()) : [];
    return lines.filter((text) => /^[^#]/.test(text)).map((text) => ({ text, file, since: inode?.mtime ?? 0 }));
  });
}

/** The files that rsyslog's rules write to. */
export const syslogFiles = (machine: Machine): string[] =>
  configuration(machine).flatMap(({ text }) => RULE.exec(text)?.[2] ?? []);
