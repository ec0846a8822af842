/** The machines of a copy, installed and powered off. */
import { AGENT_PROGRAM } from '../../../agents/files/program';
import { scriptPath } from '../../../agents/ocf/script';
import { AUTHKEY } from '../../../corosync/authkey';
import { COROSYNC_CONF } from '../../../corosync/config';
import { IMAGE_TIME } from '../../../lab/worlds/assemble';
import { withLabCommand } from '../../../lab/worlds/course-machines';
import { exists, writeFile } from '../../../machine/files';
import { makeMachine } from '../../../machine/image';
import { formatKnownHosts } from '../../../programs/cluster/pcs/rpc/hosts';
import { TOKENS_FILE } from '../../../programs/cluster/pcs/rpc/tokens';
import type { Machine } from '../../../world/machine';
import type { Rehearsal, RehearsalMachine } from '../../../world/rehearsal';

/** Stands for every key and token of the real cluster. */
const KEY = 'rehearsal'.repeat(32);
const TOKEN = '00000000-0000-4000-8000-000000000000';
const PCSD_PORT = 2224;

const hasQuorumDevice = ({ machines }: Rehearsal) => machines.some(({ kind }) => kind === 'quorum-device');

/** The units that make a machine part of its cluster. */
export function clusterUnits(plan: Rehearsal, { kind }: RehearsalMachine): string[] {
  if (kind === 'quorum-device') return ['corosync-qnetd.service'];
  if (kind === 'remote') return ['pacemaker_remote.service'];
  return ['corosync.service', 'pacemaker.service', ...(hasQuorumDevice(plan) ? ['corosync-qdevice.service'] : [])];
}

function packagesOf(plan: Rehearsal, { kind }: RehearsalMachine): string[] {
  if (kind === 'quorum-device') return ['corosync-qnetd'];
  if (kind === 'remote') return ['pacemaker-remote'];
  return [
    'pacemaker',
    'fence-agents-all',
    ...(plan.usesCrm ? ['crmsh'] : []),
    ...(plan.database ? ['postgresql-server'] : []),
    ...(hasQuorumDevice(plan) ? ['corosync-qdevice'] : []),
    ...(plan.watchdogSeconds ? ['sbd'] : []),
  ];
}

export function machineOf(plan: Rehearsal, planned: RehearsalMachine): Machine {
  const { name, kind, node, state, addresses, port } = planned;
  const machine = makeMachine({
    name,
    hostname: node,
    nics: plan.networks.map((network, at) => ({
      name: `eth${at}`,
      network: network.name,
      address: `${addresses[at]}/24`,
    })),
    packages: ['pcs', ...packagesOf(plan, planned)],
    enabled: [
      'pcsd.service',
      ...(state === 'online' ? clusterUnits(plan, planned) : []),
      ...(kind === 'member' && plan.watchdogSeconds ? ['sbd.service'] : []),
    ],
    users: [{ name: 'hacluster', password: 'centos' }],
    autostart: true,
    time: IMAGE_TIME,
  });
  const write = (path: string, text: string, mode = 0o644) =>
    writeFile(machine, path, text, { time: IMAGE_TIME, mode, makeParents: true });
  const hosts = plan.machines.flatMap((each) => [...each.hosts, { name: each.name, address: each.addresses[0] }]);
  const lines = hosts
    .filter((host, at) => hosts.findIndex((other) => other.name === host.name) === at)
    .map((host) => `${host.address} ${host.name}\n`);
  write('/etc/hosts', `127.0.0.1 localhost\n${lines.join('')}`);
  // The files don't tell the real labels, and the policy would deny PostgreSQL the paths of other distributions.
  if (plan.database) write('/etc/selinux/config', 'SELINUX=permissive\nSELINUXTYPE=targeted\n');
  write(TOKENS_FILE, JSON.stringify([{ username: 'hacluster', token: TOKEN, creation_date: '' }]), 0o600);
  write('/var/lib/pcsd/known-hosts', knownHostsOf(plan), 0o600);
  if (kind === 'quorum-device') {
    write('/etc/sysconfig/corosync-qnetd', 'COROSYNC_QNETD_OPTIONS="-s off"\n');
    return withLabCommand(machine);
  }
  write('/etc/pacemaker/authkey', KEY, 0o400);
  if (port !== undefined) write('/etc/sysconfig/pacemaker', `PCMK_remote_port=${port}\n`);
  if (kind === 'member') {
    write(COROSYNC_CONF, plan.corosyncConf);
    write(AUTHKEY, KEY, 0o400);
    if (plan.watchdogSeconds)
      write('/etc/sysconfig/sbd', `SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=${plan.watchdogSeconds}\n`);
  }
  for (const agent of Object.keys(plan.agents)) {
    const [, provider, type] = /^ocf:(\w[\w.-]*):(\w[\w.-]*)$/.exec(agent) ?? [];
    if (provider && type && !exists(machine, scriptPath(provider, type)))
      write(scriptPath(provider, type), '', 0o755).program = AGENT_PROGRAM;
  }
  return withLabCommand({ ...machine, standIns: plan.agents });
}

/** As after `pcs host auth`. */
function knownHostsOf({ machines }: Rehearsal): string {
  const hosts = machines.map(({ node: name, addresses: [addr = ''] }) => ({
    name,
    addresses: [{ addr, port: PCSD_PORT }],
    token: TOKEN,
  }));
  return formatKnownHosts({ version: 1, hosts: new Map(hosts.map((host) => [host.name, host])) });
}
