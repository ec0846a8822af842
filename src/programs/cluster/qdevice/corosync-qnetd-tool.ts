/** corosync-qnetd-tool: the clusters that are connected to the daemon on this machine, and whom it gives its votes. */
import { ringText } from '../../../corosync/membership';
import { hasQnetd, QNETD_UNIT, type QnetdMachine } from '../../../servers/qnetd/server';
import type { Program } from '../../../shell/process';
import type { HeuristicsResult, QnetdClient } from '../../../world/qdevice';
import { ALGORITHMS, runTool, type Tool, tieBreakerText } from './tool';

const TOOL: Tool = {
  options: 'Hhlsvc:p:',
  synopsis: '[-Hhlsv] [-c cluster_name] [-p qnetd_ipc_socket_path]',
  daemon: 'qnetd',
  unit: QNETD_UNIT,
  socket: '/var/run/corosync-qnetd/corosync-qnetd.sock',
  runs: ({ machine }) => hasQnetd(machine),
  async answer(process, given) {
    const { qnetd } = process.machine as QnetdMachine;
    const verbose = given.has('v');
    const names = [...new Set(qnetd.clients.map(({ cluster }) => cluster))];
    const lines = given.has('l')
      ? names
          .filter((name) => name === (given.value('c') ?? name))
          .flatMap((name) =>
            clusterLines(
              name,
              qnetd.clients.filter(({ cluster }) => cluster === name),
              verbose,
            ),
          )
      : statusLines(qnetd, names.length, verbose);
    await process.stdout.write(lines.map((line) => `${line}\n`).join(''));
    return 0;
  },
};

export const qnetdTool: Program = (process) => runTool(process, TOOL);

const TLS = {
  off: 'Unsupported',
  on: 'Supported (client certificate required)',
  required: 'Required (client certificate required)',
} as const;

function statusLines({ port, tls, clients }: QnetdMachine['qnetd'], clusters: number, verbose: boolean): string[] {
  return [
    `QNetd address:\t\t\t*:${port}`,
    `TLS:\t\t\t\t${TLS[tls]}`,
    `Connected clients:\t\t${clients.length}`,
    `Connected clusters:\t\t${clusters}`,
    ...(verbose ? ['Maximum send/receive size:\t32768/32768 bytes'] : []),
  ];
}

function clusterLines(name: string, clients: readonly QnetdClient[], verbose: boolean): string[] {
  const [first] = clients;
  if (!first) return [];
  const keeps = first.algorithm === 'ffsplit' && first.keepActive;
  const ordered = clients.toSorted((a, b) => a.nodeId - b.nodeId);
  return [
    `Cluster "${name}":`,
    `    Algorithm:\t\t${ALGORITHMS[first.algorithm]}${keeps ? ' (KAP Tie-breaker)' : ''}`,
    `    Tie-breaker:\t${tieBreakerText(first.tieBreaker)}`,
    ...ordered.flatMap((client) => clientLines(client, verbose)),
  ];
}

export const RESULTS: Readonly<Record<HeuristicsResult, string>> = {
  undefined: 'Undefined',
  pass: 'Pass',
  fail: 'Fail',
};

function clientLines(client: QnetdClient, verbose: boolean): string[] {
  const when = (line: string) => (verbose ? [line] : []);
  const { connect, membership = connect, regular } = client.results ?? {};
  const name = (result: HeuristicsResult = 'undefined') => RESULTS[result];
  return [
    `    Node ID ${client.nodeId}:`,
    `        Client address:\t\t::ffff:${client.address}:${client.port}`,
    ...when(`        HB interval:\t\t${client.heartbeat}ms`),
    `        Configured node list:\t${client.configured.join(', ')}`,
    ...when(`        Ring ID:\t\t${ringText(client.ring)}`),
    `        Membership node list:\t${client.members.join(', ')}`,
    ...when(
      `        Heuristics:\t\t${name(client.heuristics)} (membership: ${name(membership)}, regular: ${name(regular)})`,
    ),
    ...when(`        TLS active:\t\t${client.tls ? 'Yes (client certificate verified)' : 'No'}`),
    `        Vote:\t\t\t${voteText(client)}`,
  ];
}

/** The latest answer, and the latest that was a yes or a no. */
function voteText({ vote, waiting, unchanged }: QnetdClient): string {
  const given = vote === null ? '' : vote ? 'ACK' : 'NACK';
  if (waiting) return given === '' ? 'Wait for reply' : `Wait for reply (${given})`;
  return `${unchanged ? 'No change' : given} (${given})`;
}
