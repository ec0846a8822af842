import { randomHex } from '../../../../kernel/random';
import { readFileIfThere, removeFileIfThere } from '../../../../machine/files';
import type { HttpRequest } from '../../../../network/http';
import { cookiesOf } from '../../../../servers/html';
import type { Machine } from '../../../../world/machine';
import { mayLogIn } from '../rpc/auth';
import type { RemoteHost } from '../rpc/client';
import { putFile } from '../rpc/server';

const COOKIE = 'pcsd.sid';

/** Sessions end with the daemon that opened them. */
const pathOf = (machine: Machine, id: string) => `/run/pcsd-sessions/${machine.units['pcsd.service']?.mainPid}-${id}`;

const idOf = (request: HttpRequest) => (cookiesOf(request).get(COOKIE) ?? '').replace(/\W/g, '');

export function sessionUser({ machine }: RemoteHost, request: HttpRequest): string | undefined {
  return readFileIfThere(machine, pathOf(machine, idOf(request)));
}

/** Gives the cookie to set; null: the user isn't let in. */
export function openSession(host: RemoteHost, user: string, password: string): string | null {
  if (!mayLogIn(host.machine, user, password)) return null;
  return host.transact((machine, world) => {
    const id = randomHex(world, 32);
    putFile(machine, world, pathOf(machine, id), user, 0o600);
    return `${COOKIE}=${id}; HttpOnly; Path=/; Secure`;
  });
}

export function closeSession(host: RemoteHost, request: HttpRequest): void {
  host.transact((machine, world) =>
    removeFileIfThere(machine, pathOf(machine, idOf(request)), world.epoch + world.now),
  );
}
