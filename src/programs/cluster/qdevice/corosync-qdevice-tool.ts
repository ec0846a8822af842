/** corosync-qdevice-tool: what the daemon on this node knows. */
import { ringText } from '../../../corosync/membership';
import { hasQdevice, QDEVICE_UNIT, type QdeviceMachine } from '../../../servers/qnetd/machine';
import type { Process, Program } from '../../../shell/process';
import type { HeuristicsResult } from '../../../world/qdevice';
import { RESULTS } from './corosync-qnetd-tool';
import { ALGORITHMS, runTool, stamp, type Tool, tieBreakerText, yesNo } from './tool';

const TOOL: Tool = {
  options: 'Hhsvp:',
  synopsis: '[-Hhsv] [-p qdevice_ipc_socket_path]',
  daemon: 'QDevice',
  unit: QDEVICE_UNIT,
  socket: '/var/run/corosync-qdevice/corosync-qdevice.sock',
  runs: ({ machine }) => hasQdevice(machine),
  async answer(process, given) {
    const machine = process.machine as QdeviceMachine;
    const verbose = given.has('v');
    const parts = [generic(process, machine, verbose), net(process, machine, verbose)];
    await process.stdout.write(parts.map((lines) => `${lines.join('\n')}\n`).join('\n'));
    return 0;
  },
};

export const qdeviceTool: Program = (process) => runTool(process, TOOL);

/** The latest beat of a timer that began at a moment. */
const beat = (process: Process, since: number, interval: number) =>
  since + Math.floor((process.world.now - since) / interval) * interval;

function generic(process: Process, { corosync, qdevice }: QdeviceMachine, verbose: boolean): string[] {
  const { settings, totem, quorum, nodeId } = corosync;
  const when = (lines: readonly string[]) => (verbose ? lines : []);
  const numbered = (texts: readonly string[]) => texts.map((text, index) => `    ${index}\t${text}`);
  const others = settings.nodes.map((node) => node.nodeId).filter((id) => id !== nodeId);
  const state = (id: number) => (quorum.members.includes(id) ? 'member' : 'dead');
  return [
    'Qdevice information',
    '-------------------',
    'Model:\t\t\tNet',
    `Node ID:\t\t${nodeId}`,
    ...when([`HB interval:\t\t${qdevice.settings.timeout}ms`, `Sync HB interval:\t${qdevice.settings.syncTimeout}ms`]),
    'Configured node list:',
    ...numbered(settings.nodes.map((node) => `Node ID = ${node.nodeId}`)),
    ...when([
      `Heuristics:\t\t${qdevice.settings.heuristics ? 'Enabled' : 'Disabled'}`,
      `Ring ID:\t\t${ringText(totem.ring)}`,
    ]),
    `Membership node list:\t${totem.members.join(', ')}`,
    ...when([
      `Quorate:\t\t${yesNo(quorum.quorate)}`,
      'Quorum node list:',
      ...numbered([...others, nodeId].map((id) => `Node ID = ${id}, State = ${state(id)}`)),
      `Expected votes:\t\t${quorum.expectedVotes}`,
      `Last poll call:\t\t${lastPoll(process, qdevice)}`,
    ]),
  ];
}

function lastPoll(process: Process, { polledSince, castVote, settings }: QdeviceMachine['qdevice']): string {
  if (polledSince === null) return 'Never';
  return `${stamp(process, beat(process, polledSince, settings.timeout / 2))}${castVote ? ' (cast vote)' : ''}`;
}

function net(process: Process, { qdevice }: QdeviceMachine, verbose: boolean): string[] {
  const { settings, link, castVote } = qdevice;
  const when = (lines: readonly string[]) => (verbose ? lines : []);
  const states = { connecting: 'Connecting', failed: 'Connect failed', connected: 'Connected' } as const;
  const lines = [
    'Qdevice-net information',
    '----------------------',
    `Cluster name:\t\t${settings.clusterName}`,
    `QNetd host:\t\t${settings.host}:${settings.port}`,
    ...when([
      `Connect timeout:\t${settings.connectTimeout}ms`,
      `HB interval:\t\t${settings.heartbeat}ms`,
      `VQ vote timer interval:\t${settings.timeout / 2}ms`,
      `TLS:\t\t\t${settings.tls === 'off' ? 'Unsupported' : settings.tls === 'on' ? 'Supported' : 'Required'}`,
    ]),
    `Algorithm:\t\t${ALGORITHMS[settings.algorithm]}`,
    `Tie-breaker:\t\t${tieBreakerText(settings.tieBreaker)}`,
    ...when([
      ...(settings.algorithm === 'ffsplit'
        ? [`KAP Tie-breaker:\t${settings.keepActive ? 'Enabled' : 'Disabled'}`]
        : []),
      `Poll timer running:\t${yesNo(castVote !== null)}${castVote ? ' (cast vote)' : ''}`,
    ]),
    `State:\t\t\t${states[link.state]}`,
  ];
  if (link.state !== 'connected' || !verbose) return lines;
  const heard = link.cutSince ?? process.world.now;
  const reply = link.since + Math.floor((heard - link.since) / settings.heartbeat) * settings.heartbeat;
  const { results = {} } = qdevice;
  const name = (result: HeuristicsResult = 'undefined') => RESULTS[result];
  const each = `regular: ${name(results.regular)}, membership: ${name(results.membership)}, connect: ${name(results.connect)}`;
  return [
    ...lines,
    ...(settings.heuristics ? [`Heuristics result:\t${name(qdevice.heuristics)} (${each})`] : []),
    `TLS active:\t\t${settings.tls === 'off' ? 'No' : 'Yes (client certificate sent)'}`,
    `Connected since:\t${stamp(process, link.since)}`,
    `Echo reply received:\t${stamp(process, reply)}`,
  ];
}
