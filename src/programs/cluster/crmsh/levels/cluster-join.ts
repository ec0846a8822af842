/** `cluster join`: adds this machine to a running cluster. */

import { COROSYNC_CONF, lastValue } from '../../../../corosync/config';
import { notSimulated } from '../../../../kernel/support';
import { refuse } from '../../../kit/errors';
import { optionList, refused } from '../../../kit/options';
import { shellQuoted } from '../../../system/coreutils/common';
import { readText } from '../files';
import type { Command } from '../level';
import type { Session } from '../session';
import {
  checkMachine,
  checkTimeService,
  ensureSshKey,
  finish,
  ownAddress,
  readSetupOptions,
  runStep,
  startCluster,
} from './cluster-setup';
import { addNode, configuredNodes, readCorosyncConf, setAtPath, writeCorosyncConf } from './corosync-file';
import { failureText, runOnNodes, ssh } from './remote';

const OPTIONS = optionList(
  '-y, --yes',
  '-c, --cluster-node=HOST',
  '-i, --interface=IF',
  refused('-q, --quiet', '-w, --watchdog=DEVICE'),
);

const PUBLIC_KEY = '/root/.ssh/id_rsa.pub';

function authorize(key: string): string {
  const line = shellQuoted(key.trim());
  const file = '/root/.ssh/authorized_keys';

  return `mkdir -p -m 700 /root/.ssh; grep -qsF ${line} ${file} || echo ${line} >> ${file}`;
}

/** Lets root log in both ways without a password. At a terminal, ssh asks for it this once. */
async function exchangeKeys(session: Session, host: string): Promise<void> {
  const command = `${authorize(readText(session, PUBLIC_KEY))}; cat ${PUBLIC_KEY} || true`;
  const result = await ssh(session.process, host, command, session.canAsk);
  if (result.status !== 0) refuse(`Failed on ${host}: ${failureText(result)}`);

  if (result.stdout !== '') await runStep(session, authorize(result.stdout));
}

/** Takes over the cluster's corosync.conf and key, adds the address, and gives the file to all members. */
async function enlist(session: Session, host: string, address: string): Promise<void> {
  for (const path of [COROSYNC_CONF, '/etc/corosync/authkey'])
    await runStep(session, `scp -p ${shellQuoted(`${host}:${path}`)} ${path}`);

  const config = readCorosyncConf(session);
  const addresses = configuredNodes(config).flatMap((node) => lastValue(node, 'ring0_addr') ?? []);
  const members = addresses.filter((each) => each !== address);
  for (const member of members) await exchangeKeys(session, member);

  if (!addresses.includes(address)) addNode(config, address);
  setAtPath(config, 'quorum.expected_votes', String(members.length + 1));
  writeCorosyncConf(session, config);

  for (const member of members)
    await runStep(session, `scp ${COROSYNC_CONF} ${shellQuoted(`${member}:${COROSYNC_CONF}`)}`);
  await runOnNodes(session, [host], 'corosync-cfgtool -R');
}

export const join: Command = {
  usage: '-y -c <member> [-i <interface>]',
  summary: 'Add this node to the cluster that a member runs.',
  hasHelpOption: true,
  async run(session, args) {
    const given = readSetupOptions(args, OPTIONS);
    const interfaces = given.values('interface');
    await checkMachine(
      session,
      interfaces,
      'Abort: Cluster is currently active. Run this command on a node joining the cluster.',
    );
    if (!given.has('yes')) refuse(notSimulated('answering questions', 'crm cluster join -y -c NODE'));

    const address = ownAddress(session, interfaces);
    await checkTimeService(session);

    const host = given.value('cluster-node') ?? 'None';
    const ping = await session.process.capture(['ping', '-c', '1', host]);
    if (ping.status !== 0) refuse(`host "${host}" is unreachable: ${ping.stderr.trim()}`);

    await ensureSshKey(session);
    await exchangeKeys(session, host);
    await runOnNodes(session, [host], 'crm_node --list');

    await session.warning(`${notSimulated('csync2')}. On real Debian 12 nodes, join failed while fetching its files.`);
    await enlist(session, host, address);
    await startCluster(session);
    await finish(session);
  },
};
