import { gzipSync, zipSync } from 'fflate';
import { bytesOf, textOf } from '../../../machine/bytes';
import type { HttpResponse } from '../../../network/http';
import { reply } from '../../../servers/html';
import { RELEASE } from '../../../servers/wordpress/release';
import { type Member, writeArchive } from '../../text/archive/format';

/** Without a zone, as a zip's times are: the bytes are the same everywhere. */
const RELEASED = '2023-03-29T17:48:00';
const OWNER = { uid: 65_534, gid: 65_534, user: 'nobody', group: 'nogroup' };

const members = Object.entries({ '': '', ...RELEASE }).map(
  ([path, text]): Member => ({
    ...OWNER,
    ...(text === '' ? { kind: 'directory', mode: 0o755 } : { kind: 'file', mode: 0o644 }),
    name: `wordpress/${path}`,
    time: Date.parse(`${RELEASED}Z`) / 1000,
    target: '',
    content: bytesOf(text),
  }),
);

/** What wordpress.org has at a path. */
export function wordpressDownload(path: string): HttpResponse {
  const kind = /^\/(?:latest|wordpress-6\.2)(?:-ko_KR)?\.(tar\.gz|zip)$/.exec(path)?.[1];
  if (!kind)
    return reply(path === '/' ? 200 : 404, '<html><body><a href="/latest.tar.gz">latest.tar.gz</a></body></html>\n');
  const bytes =
    kind === 'zip'
      ? zipSync(Object.fromEntries(members.map(({ name, content }) => [name, content])), { mtime: RELEASED })
      : gzipSync(writeArchive(members), { mtime: 0 });
  return reply(200, textOf(bytes), { 'Content-Type': 'application/octet-stream' });
}
