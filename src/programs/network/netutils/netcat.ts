import { boundProcess } from '../../../shell/bound';
import { connectionFile } from '../../../shell/connection-file';
import { type OpenFile, ReadTimeoutError } from '../../../shell/openfile';
import type { Process } from '../../../shell/process';
import type { Millis } from '../../../world/time';
import { refuse } from '../../kit/errors';
import { harmless, optionList, refused } from '../../kit/options';
import { program } from '../../kit/program';
import { connectError, lookupError, openConnection, resolve } from './client';
import { serviceEntries } from './services-file';

const USAGE = 'usage: nc [-4CdNnvz] [-q seconds] [-w timeout] destination port\n';

const OPTIONS = optionList(
  '-h',
  '-z',
  '-v',
  '-d',
  '-C',
  '-n',
  '-w SECONDS',
  '-q SECONDS',
  harmless('-4', '-N'),
  refused('-6', '-l', '-k', '-u', '-U', '-i SECONDS', '-p PORT', '-s ADDRESS'),
);

/** Prints what the server sends, until it closes the connection or has been silent for `patience`. */
async function receive(process: Process, connection: OpenFile, patience: Millis | undefined): Promise<void> {
  const read = () => connection.read(boundProcess(process), { deadline: patience && process.world.now + patience });

  try {
    for (let text = await read(); text !== null; text = await read()) await process.stdout.write(text);
  } catch (error) {
    if (!(error instanceof ReadTimeoutError)) throw error;
  }
}

const millis = (seconds: string | undefined) => (Number(seconds) > 0 ? Number(seconds) * 1000 : undefined);

/** OpenBSD's netcat as a TCP client. Unlike ncat's, its `-w` also limits the wait for an answer. */
export const netcat = program({ options: OPTIONS, usage: USAGE, answers: { h: USAGE } }, async (process, given) => {
  const [host, port] = given.operands;
  if (host === undefined) refuse(USAGE.trimEnd());
  if (port === undefined) refuse('nc: missing port number');
  if (!/^\d+$/.test(port)) refuse(`nc: port number invalid: ${port}`);
  if (Number(port) > 65_535) refuse(`nc: port number too large: ${port}`);

  const found = await resolve(process, host);
  if (found.kind !== 'found') refuse(`nc: getaddrinfo for host "${host}" port ${port}: ${lookupError(found)}`);

  const address = found.addresses[0] ?? host;
  const peer = address === host ? host : `${host} (${address})`;
  const patience = millis(given.value('w'));
  const way = await openConnection(process, address, Number(port), 'tcp', patience);
  if (way.kind !== 'connected') {
    if (given.has('v')) refuse(`nc: connect to ${peer} port ${port} (tcp) failed: ${connectError(way)}`);
    return 1;
  }

  if (given.has('v')) {
    const service = given.has('n')
      ? undefined
      : serviceEntries(process.machine).find((each) => each.port === Number(port));
    await process.stderr.write(`Connection to ${peer} ${port} port [tcp/${service?.name ?? '*'}] succeeded!\n`);
  }
  if (given.has('z')) return 0;

  const connection = connectionFile(process, way, address, Number(port));
  const input = given.has('d') ? '' : await process.stdin.readAll();
  await connection.write(boundProcess(process), given.has('C') ? input.replace(/\r?\n/g, '\r\n') : input);
  await receive(process, connection, patience ?? millis(given.value('q')));
  return 0;
});
