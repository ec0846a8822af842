import { entryOf } from '../../../kernel/records';
import { lookup } from '../../../machine/files';
import { inPrefix, parseCidr } from '../../../network/addresses';
import { reverseLookup } from '../../../network/resolve';
import type { Process } from '../../../shell/process';
import type { ListeningSocket } from '../../../world/network';
import { refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { type Column, table } from '../../kit/table';
import { filled } from '../../kit/table-styles';
import { portName } from './services-file';
import { tellUnlistedConnections } from './unlisted-connections';

const OPTIONS = optionList(
  'h: -h, --help',
  'V: -V, --version',
  'n: -n, --numeric',
  'r: -r, --resolve',
  'a: -a, --all',
  'l: -l, --listening',
  unsimulated('-o, --options', '-e, --extended', '-m, --memory'),
  'p: -p, --processes',
  unsimulated('-i, --info'),
  's: -s, --summary',
  '4: -4, --ipv4',
  '6: -6, --ipv6',
  't: -t, --tcp',
  'u: -u, --udp',
  'd: -d, --dccp',
  'S: -S, --sctp',
  'w: -w, --raw',
  'x: -x, --unix',
  'f: -f, --family=VALUE',
  'H: -H, --no-header',
  harmless('-O, --oneline'),
  unsimulated('-Z, --context'),
  'A: -A, --query, --socket=VALUE',
);

const STATE =
  /^(all|big|bucket|close|closed|close-wait|closing|connected|established|estab|fin-wait-[12]|last-ack|listen|listening|syn-recv|syn-rcv|syn-sent|synchronized|time-wait|unconn|unconnected)$/i;

const CONNECTED = ['ESTAB', 'TIME-WAIT'];
const ALL_STATES = [...CONNECTED, 'LISTEN', 'UNCONN'];
const STATE_NAMES: Readonly<Record<string, readonly string[]>> = {
  all: ALL_STATES,
  big: ['ESTAB', 'LISTEN', 'UNCONN'],
  bucket: ['SYN-RECV', 'TIME-WAIT'],
  connected: CONNECTED,
  synchronized: CONNECTED,
  established: ['ESTAB'],
  listening: ['LISTEN'],
  unconnected: ['UNCONN'],
  close: ['UNCONN'],
  closed: ['UNCONN'],
};

const USAGE = `Usage: ss [ OPTIONS ]
       ss [ OPTIONS ] [ FILTER ]
   -h, --help          this text
   -V, --version       version
   -n, --numeric       numbers instead of names
   -a, --all           listening and established sockets
   -l, --listening     listening sockets only
   -p, --processes     who holds a socket
   -s, --summary       numbers of sockets

   -4, --ipv4          IPv4 only
   -6, --ipv6          IPv6 only
   -t, --tcp           TCP
   -u, --udp           UDP
   -x, --unix          Unix domain
   -H, --no-header     without the header line
`;

/** Accept queues by holder; others have the kernel's default. */
const BACKLOGS: Readonly<Record<string, number>> = {
  sshd: 128,
  httpd: 511,
  apache2: 511,
  mariadbd: 80,
  mysqld: 151,
  postgres: 244,
  postmaster: 244,
  pcsd: 128,
  'corosync-qnetd': 10,
  '': 256,
};
const DEFAULT_BACKLOG = 4096;

/** One socket of the table. */
interface Entry {
  netid: 'udp' | 'tcp' | 'u_str';
  state: string;
  receive: number;
  send: number;
  local: string;
  localPort: string;
  peer: string;
  peerPort: string;
  users: string;
  /** For filters. */
  port: number;
  remotePort: number;
}

export const ss = program(
  {
    options: OPTIONS,
    usage: USAGE,
    status: 255,
    answers: { h: USAGE, V: 'ss utility, iproute2-6.1.0\n' },
  },
  async (process, options) => {
    const family = options.value('f');
    if (family && !['inet', 'inet6', 'link', 'unix', 'netlink', 'vsock', 'tipc', 'xdp', 'help'].includes(family)) {
      await process.stderr.write(`ss: "${family}" is invalid family\n${USAGE}`);
      return 255;
    }
    if (options.has('s')) return summary(process);
    const filter = parseFilter(options.operands);
    const state = options.operands.find((word, at, words) => words[at - 1] === 'state' && !STATE.test(word));
    if (state !== undefined) refuse(`ss: wrong state name: ${state}`, 255);
    if (filter === null)
      refuse(
        `Error: an inet prefix is expected rather than "${options.operands[0]}".\nCannot parse dst/src address.`,
        255,
      );
    const kinds = chosenKinds(options);
    const states = chosenStates(options);
    if (kinds.includes('tcp') && states.includes('ESTAB')) await tellUnlistedConnections(process);
    const entries = collect(process, options, kinds).filter((entry) => states.includes(entry.state) && filter(entry));
    // A column that would say the same in every row is left out.
    const columns = COLUMNS.filter(
      ({ heading }) => (heading !== 'Netid' || kinds.length > 1) && (heading !== 'State' || states.length > 1),
    );
    await process.stdout.write(format(entries, columns, options));
  },
);

/** The states that `state NAME` asks for. They replace those of -l and -a. */
function chosenStates(options: ParsedArgs): string[] {
  const names = options.operands
    .join(' ')
    .toLowerCase()
    .match(/(?<=\bstate +)\S+/g);
  if (names) return [...new Set(names.flatMap((name) => entryOf(STATE_NAMES, name) ?? name.toUpperCase()))];
  return options.has('l') ? ['LISTEN', 'UNCONN'] : options.has('a') ? ALL_STATES : CONNECTED;
}

function chosenKinds(options: ParsedArgs): Entry['netid'][] {
  const query = (options.value('A') ?? '').split(',');
  const kinds: Entry['netid'][] = [];
  const inet = query.includes('inet') || query.includes('all');
  if (options.has('u') || query.includes('udp') || inet) kinds.push('udp');
  if (options.has('t') || query.includes('tcp') || inet) kinds.push('tcp');
  if (options.has('x') || query.includes('unix') || query.includes('all')) kinds.push('u_str');
  const others = ['d', 'S', 'w'].some((key) => options.has(key));
  return kinds.length > 0 || others ? kinds : ['u_str', 'udp', 'tcp'];
}

/** `sport = :22`, `dport = :22` and their combinations with `or` and `and`. Null: can't be read. */
function parseFilter(words: readonly string[]): ((entry: Entry) => boolean) | null {
  const tokens = words
    .join(' ')
    .replace(/[()]/g, ' $& ')
    .replace(/(!?==?)/g, ' $1 ')
    .trim()
    .split(/\s+/)
    .filter(Boolean);
  const tests: ((entry: Entry) => boolean)[] = [];
  let either = false;
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at];
    if (token === '(' || token === ')' || token === 'and' || token === '&' || token === '&&') continue;
    if (token === 'or' || token === '|' || token === '||') {
      either = true;
      continue;
    }
    if (token === 'state') {
      at++;
      continue;
    }
    if (token === 'src' || token === 'dst') {
      if (/^==?$/.test(tokens[at + 1] ?? '')) at++;
      tests.push(endpointTest(token === 'src', tokens[++at] ?? ''));
      continue;
    }
    if (token !== 'sport' && token !== 'dport') return null;
    let operator = '=';
    if (/^(=|==|!=|eq|neq)$/.test(tokens[at + 1] ?? '')) operator = tokens[++at] ?? '=';
    const value = (tokens[++at] ?? '').replace(/^.*:/, '');
    const local = token === 'sport';
    tests.push((entry) => {
      const equal = /^\d+$/.test(value)
        ? (local ? entry.port : entry.remotePort) === Number(value)
        : (local ? entry.localPort : entry.peerPort) === value;
      return operator === '!=' || operator === 'neq' ? !equal : equal;
    });
  }
  return (entry) =>
    tests.length === 0 ? true : either ? tests.some((test) => test(entry)) : tests.every((test) => test(entry));
}

/** `src` and `dst` take `ADDRESS[/PREFIX][:PORT]`, where the address may be left out or `*`. */
function endpointTest(isLocal: boolean, endpoint: string): (entry: Entry) => boolean {
  const [, host = '', port] = /^(.*?)(?::(\w+))?$/.exec(endpoint) ?? [];
  const network = parseCidr(host);
  return (entry) => {
    const [address, number, name] = isLocal
      ? [entry.local, entry.port, entry.localPort]
      : [entry.peer, entry.remotePort, entry.peerPort];
    const isThere = network ? inPrefix(address, network.address, network.prefix) : ['', '*', address].includes(host);
    return isThere && [undefined, String(number), name].includes(port);
  };
}

function collect(process: Process, options: ParsedArgs, kinds: readonly Entry['netid'][]): Entry[] {
  const { network } = process.machine;
  const entries: Entry[] = [];
  const wantsV4 = options.has('4') || !options.has('6');
  const wantsV6 = options.has('6') || !options.has('4');
  const isV6 = (address: string) => address.includes(':') || address === '*';
  for (const kind of kinds) {
    if (kind === 'u_str') continue;
    const sockets = network.sockets.filter((socket) => socket.protocol === kind);
    if (kind === 'tcp') entries.push(...connections(process, options, wantsV4, wantsV6));
    for (const socket of sockets)
      if (wantsV4 && !isV6(socket.address)) entries.push(listener(process, options, socket));
    for (const socket of sockets) if (wantsV6 && isV6(socket.address)) entries.push(listener(process, options, socket));
  }
  return entries;
}

function bracketed(address: string): string {
  return address.includes(':') ? `[${address}]` : address;
}

function shownAddress(process: Process, options: ParsedArgs, address: string): string {
  if (options.has('r') && !options.has('n'))
    return reverseLookup(process.world, process.machineName, address) ?? bracketed(address);
  return bracketed(address);
}

function shownPort(process: Process, options: ParsedArgs, port: number, protocol: string): string {
  return options.has('n') ? String(port) : portName(process.machine, port, protocol);
}

/** Only root sees who holds the sockets of others. */
function users(
  process: Process,
  options: ParsedArgs,
  name: string,
  pid: number,
  fd: number,
  further: readonly number[] = [],
): string {
  if (!options.has('p') || name === '') return '';
  const record = process.machine.processes[pid];
  if (process.credentials.uid !== 0 && record?.uid !== process.credentials.uid) return '';
  const holders = [pid, ...further].sort((first, second) => second - first);
  return `users:(${holders.map((holder) => `("${name}",pid=${holder},fd=${fd})`).join(',')})`;
}

function listener(process: Process, options: ParsedArgs, socket: ListeningSocket): Entry {
  const any = socket.address === '*' ? '*' : socket.address.includes(':') ? '[::]' : '0.0.0.0';
  const udp = socket.protocol === 'udp';
  return {
    netid: socket.protocol,
    state: udp ? 'UNCONN' : 'LISTEN',
    receive: 0,
    send: udp ? 0 : (entryOf(BACKLOGS, socket.process) ?? DEFAULT_BACKLOG),
    local: shownAddress(process, options, socket.address),
    localPort: shownPort(process, options, socket.port, socket.protocol),
    peer: any,
    peerPort: '*',
    users: users(process, options, socket.process, socket.pid, socket.fd, socket.holders),
    port: socket.port,
    remotePort: 0,
  };
}

function connections(process: Process, options: ParsedArgs, v4: boolean, v6: boolean): Entry[] {
  const { machine } = process;
  const open = (machine.network.connections ?? []).filter((entry) => machine.processes[entry.pid] !== undefined);
  return open
    .filter((entry) => (entry.localAddress.includes(':') ? v6 : v4))
    .map((entry) => ({
      netid: 'tcp' as const,
      state: 'ESTAB',
      receive: 0,
      send: 0,
      local: shownAddress(process, options, entry.localAddress),
      localPort: shownPort(process, options, entry.localPort, 'tcp'),
      peer: shownAddress(process, options, entry.peerAddress),
      peerPort: shownPort(process, options, entry.peerPort, 'tcp'),
      users: users(process, options, entry.process, entry.pid, entry.fd),
      port: entry.localPort,
      remotePort: entry.peerPort,
    }));
}

/** The holder brings its own blank along. */
const COLUMNS: readonly (Column & { readonly value: (entry: Entry) => string })[] = [
  { heading: 'Netid', value: (entry) => entry.netid },
  { heading: 'State', value: (entry) => entry.state },
  { heading: 'Recv-Q', minWidth: 6, value: (entry) => String(entry.receive) },
  { heading: 'Send-Q', minWidth: 6, value: (entry) => String(entry.send) },
  { heading: 'Local Address:', align: 'right', value: (entry) => `${entry.local}:` },
  { heading: 'Port', joined: true, value: (entry) => entry.localPort },
  { heading: 'Peer Address:', align: 'right', value: (entry) => `${entry.peer}:` },
  { heading: 'Port', joined: true, value: (entry) => entry.peerPort },
  { heading: 'Process', joined: true, value: (entry) => (entry.users ? ` ${entry.users}` : '') },
];

function format(entries: readonly Entry[], columns: typeof COLUMNS, options: ParsedArgs): string {
  const rows = entries.map((entry) => columns.map((column) => column.value(entry)));
  return table(filled, columns, rows, { headings: !options.has('H') });
}

async function summary(process: Process): Promise<number> {
  const { machine } = process;
  const count = (protocol: string, v6: boolean) =>
    machine.network.sockets.filter((socket) => socket.protocol === protocol && socket.address.includes(':') === v6)
      .length;
  const open = (machine.network.connections ?? []).filter((entry) => machine.processes[entry.pid] !== undefined).length;
  const [udp4, udp6, tcp4, tcp6] = [
    count('udp', false),
    count('udp', true),
    count('tcp', false) + open,
    count('tcp', true),
  ];
  const row = (name: string, v4: number, v6: number) =>
    `${name}\t  ${String(v4 + v6).padEnd(9)} ${String(v4).padEnd(9)} ${String(v6).padEnd(9)}\n`;
  const inode = lookup(machine, '/run');
  const unix =
    inode?.kind === 'directory' ? Object.values(inode.entries).filter((entry) => entry.kind === 'socket').length : 0;
  await process.stdout.write(
    `Total: ${udp4 + udp6 + tcp4 + tcp6 + unix}\nTCP:   ${tcp4 + tcp6} (estab ${open}, closed 0, orphaned 0, timewait 0)\n\n` +
      `Transport Total     IP        IPv6\n${row('RAW', 0, 0)}${row('UDP', udp4, udp6)}${row('TCP', tcp4, tcp6)}` +
      `${row('INET', udp4 + tcp4, udp6 + tcp6)}${row('FRAG', 0, 0)}\n`,
  );
  return 0;
}
