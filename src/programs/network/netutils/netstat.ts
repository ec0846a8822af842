import { harmless, optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { portName } from './services-file';
import { tellUnlistedConnections } from './unlisted-connections';

/** netstat, thin: sockets and routes. */
export const netstat = program(
  gnu(
    optionList(
      '-r, --route',
      '-n, --numeric',
      '-t, --tcp',
      '-u, --udp',
      '-p, --programs',
      '-l, --listening',
      '-a, --all',
      harmless('-4, --inet', '-W, --wide', '-F, --fib', '-v, --verbose', '--numeric-hosts', '--numeric-users'),
      unsimulated(
        '-6, --inet6',
        '-i, --interfaces  ip -s link',
        '-g, --groups',
        '-s, --statistics',
        '-M, --masquerade',
        '-N, --symbolic',
        '-e, --extend',
        '-o, --timers',
        '-c, --continuous',
        '-C, --cache',
        '-Z, --context',
        '-x, --unix',
        '-w, --raw',
        '-S, --sctp',
        '-U, --udplite',
        '-A, --protocol=FAMILY',
        '--numeric-ports',
        '-V, --version',
        '-h',
      ),
    ),
  ),
  async (process, given) => {
    if (given.has('route')) {
      return process.run(['route', ...(given.has('numeric') ? ['-n'] : [])]);
    }
    const numeric = given.has('numeric');
    const both = !given.has('tcp') && !given.has('udp');
    const programs = given.has('programs');
    const { machine } = process;
    const port = (number: number, protocol: string) => (numeric ? String(number) : portName(machine, number, protocol));
    const tail = programs ? ' PID/Program name    ' : ' ';
    let text = `Active Internet connections (${given.has('all') ? 'servers and established' : given.has('listening') ? 'only servers' : 'w/o servers'})\n`;
    text += `Proto Recv-Q Send-Q Local Address           Foreign Address         State      ${tail}\n`;
    const line = (protocol: string, local: string, remote: string, state: string, pid: number, name: string) => {
      const holder = programs ? ` ${(name === '' ? '-' : `${pid}/${name}`).padEnd(20)}` : ' ';
      return `${protocol.padEnd(5)}      0      0 ${local.padEnd(23)} ${remote.padEnd(23)} ${state.padEnd(11)}${holder}\n`;
    };
    if (!given.has('listening') && (given.has('tcp') || both)) {
      await tellUnlistedConnections(process);
      for (const open of machine.network.connections ?? []) {
        if (!machine.processes[open.pid]) continue;
        const local = `${open.localAddress}:${port(open.localPort, 'tcp')}`;
        const remote = `${open.peerAddress}:${port(open.peerPort, 'tcp')}`;
        text += line('tcp', local, remote, 'ESTABLISHED', open.pid, open.process);
      }
    }
    if (given.has('listening') || given.has('all')) {
      for (const protocol of ['tcp', 'udp'] as const) {
        if (!both && !given.has(protocol)) continue;
        for (const socket of machine.network.sockets) {
          if (socket.protocol !== protocol) continue;
          const v6 = socket.address.includes(':') || socket.address === '*';
          const local = `${socket.address === '*' ? '::' : socket.address}:${port(socket.port, protocol)}`;
          const state = protocol === 'tcp' ? 'LISTEN' : '';
          text += line(
            v6 ? `${protocol}6` : protocol,
            local,
            v6 ? ':::*' : '0.0.0.0:*',
            state,
            socket.pid,
            socket.process,
          );
        }
      }
    }
    await process.stdout.write(text);
  },
);
