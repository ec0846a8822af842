import { entryOf } from '../../../../kernel/records';
import { byteLength } from '../../../../machine/bytes';
import { normalizePath, readFileIfThere } from '../../../../machine/files';
import { machineOf } from '../../../../machine/units';
import { guestAt } from '../../../../network/guests';
import type { HttpResponder, HttpResponse } from '../../../../network/http';
import { machineWith } from '../../../../storage/guest-disk';
import { appendLog, flush } from './guest-writes';

const REASONS = { 200: 'OK', 403: 'Forbidden', 404: 'Not Found', 500: 'Internal Server Error' } as const;

function answer(status: keyof typeof REASONS, page?: string): HttpResponse {
  const reason = REASONS[status];
  const body =
    page ?? `<html><head>\n<title>${status} ${reason}</title>\n</head><body>\n<h1>${reason}</h1>\n</body></html>\n`;
  const headers = {
    Server: 'Apache',
    'Content-Length': String(byteLength(body)),
    'Content-Type': 'text/html; charset=UTF-8',
  };
  return { status, reason, headers, body };
}

/** The web server in a guest on a node: it serves the files of /var/www/html, and logs each request on its disk. */
export const respond: HttpResponder = (world, machine, { address, client, method, path }) => {
  const node = machineOf(world, machine);
  const qemu = entryOf(node.qemu, guestAt(node, address)?.domain ?? '');
  if (!qemu) return null;

  const guest = { world, node, qemu };
  const system = flush(guest);
  if (system === 'blocked') return null;
  if (system === 'failed') return answer(500);

  const file = normalizePath(path.replace(/\?.*/, '').replace(/\/$/, '/index.html'));
  const page = readFileIfThere(machineWith(system), `/var/www/html${file}`);
  const response = page === undefined ? answer(path === '/' ? 403 : 404) : answer(200, page);

  const [, day, month, year, time] = new Date(world.epoch + world.now).toUTCString().split(' ');
  const request = `"${method} ${path} HTTP/1.1" ${response.status} ${byteLength(response.body)}`;
  appendLog(
    guest,
    system,
    '/var/log/httpd/access_log',
    `${client} - - [${day}/${month}/${year}:${time} +0000] ${request}`,
  );
  return response;
};
