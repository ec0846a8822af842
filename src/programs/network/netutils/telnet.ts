import { refuse } from '../../kit/errors';
import { program } from '../../kit/program';
import { connectError, lookupError, openConnection, resolve } from './client';
import { serviceEntries } from './services-file';

const USAGE = 'Usage: telnet host-name [port]';

/** telnet, as it is used to try a port. As with ncat, nothing comes back. */
export const telnet = program(
  { options: [], usage: `${USAGE}\n` },
  async (process, { operands: [host, service = '23'] }) => {
    if (host === undefined) refuse(USAGE);
    const port = serviceEntries(process.machine).find(({ name }) => name === service)?.port ?? Number(service);
    if (!(port > 0 && port < 65_536)) refuse(`telnet: ${service}: bad port`);
    const found = await resolve(process, host);
    if (found.kind !== 'found') refuse(`telnet: ${host}: ${lookupError(found)}\n${host}: Unknown host`);
    const [address = host] = found.addresses;
    await process.stdout.write(`Trying ${address}...\n`);
    const connection = await openConnection(process, address, port);
    if (connection.kind !== 'connected') refuse(`telnet: connect to address ${address}: ${connectError(connection)}`);
    await process.stdout.write(`Connected to ${host}.\nEscape character is '^]'.\n`);
    for (let escaped = false; ;) {
      const line = (await process.stdin.readLine()) ?? refuse('Connection closed by foreign host.');
      if ((escaped ? /^[qc]/ : /\x1d[qc]/).test(line)) return process.stdout.write('Connection closed.\n');
      escaped = line.includes('\x1d');
      if (escaped) await process.stdout.write('telnet> ');
    }
  },
);
