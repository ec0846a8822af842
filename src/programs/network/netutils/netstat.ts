import type { Program } from '../../../shell/process';
import { portName } from './services-file';

/** netstat, thin: sockets and routes. */
export const netstat: Program = async (process) => {
  const letters = process.argv.slice(1).join('').replace(/-/g, '');
  if (letters.includes('r')) {
    return process.run(['route', ...(letters.includes('n') ? ['-n'] : [])]);
  }
  const numeric = letters.includes('n');
  const both = !letters.includes('t') && !letters.includes('u');
  const programs = letters.includes('p');
  const { machine } = process;
  const port = (number: number, protocol: string) => (numeric ? String(number) : portName(machine, number, protocol));
  const tail = programs ? ' PID/Program name    ' : ' ';
  let text = `Active Internet connections (${letters.includes('a') ? 'servers and established' : letters.includes('l') ? 'only servers' : 'w/o servers'})\n`;
  text += `Proto Recv-Q Send-Q Local Address           Foreign Address         State      ${tail}\n`;
  const line = (protocol: string, local: string, remote: string, state: string, pid: number, name: string) => {
    const holder = programs ? ` ${(name === '' ? '-' : `${pid}/${name}`).padEnd(20)}` : ' ';
    return `${protocol.padEnd(5)}      0      0 ${local.padEnd(23)} ${remote.padEnd(23)} ${state.padEnd(11)}${holder}\n`;
  };
  if (!letters.includes('l') && (letters.includes('t') || both)) {
    for (const open of machine.network.connections ?? []) {
      if (!machine.processes[open.pid]) continue;
      const local = `${open.localAddress}:${port(open.localPort, 'tcp')}`;
      const remote = `${open.peerAddress}:${port(open.peerPort, 'tcp')}`;
      text += line('tcp', local, remote, 'ESTABLISHED', open.pid, open.process);
    }
  }
  if (letters.includes('l') || letters.includes('a')) {
    for (const protocol of ['tcp', 'udp'] as const) {
      if (!both && !letters.includes(protocol.charAt(0))) continue;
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
  return 0;
};
