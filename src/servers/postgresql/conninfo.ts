import { peekInode } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { Login } from './login';

/** A database's name may be a URI, or `key=value` pairs. */
export function connectionString(text = ''): Partial<Record<string, string>> {
  const uri =
    /^postgres(?:ql)?:\/\/(?:(?<user>[^:@/]*)(?::(?<password>[^@]*))?@)?(?<servers>[^/?]*)\/?(?<dbname>[^?]*)/.exec(
      text,
    );
  if (uri?.groups) {
    const { servers = '', ...rest } = uri.groups;
    const column = (at: number) =>
      servers
        .split(',')
        .map((server) => server.split(':')[at] ?? '')
        .join(',');
    return {
      ...rest,
      host: column(0),
      port: column(1),
      ...Object.fromEntries(new URLSearchParams(text.split('?')[1])),
    };
  }
  return text.includes('=')
    ? Object.fromEntries(
        [...text.matchAll(/(\w+) *= *(?:'((?:[^'\\]|\\.)*)'|(\S*))/g)].map(([, key, long, short]) => [
          key,
          long?.replace(/\\(.)/g, '$1') ?? short,
        ]),
      )
    : { dbname: text };
}

/** ~/.pgpass counts only while nobody else can read it. */
export function keptPassword(
  machine: Machine,
  path: string,
  { host, port, database, user }: Login,
): string | undefined {
  const file = peekInode(machine, path);
  if (file?.kind !== 'file' || file.mode & 0o077) return undefined;
  const wanted = [host.startsWith('/') ? 'localhost' : host, String(port), database, user];
  return file.content
    .split('\n')
    .map((line) => line.split(':'))
    .find((fields) => wanted.every((value, at) => fields[at] === '*' || fields[at] === value))?.[4];
}
