/** What adding, changing and removing a quorum device does on the cluster's nodes. */
import { randomInteger } from '../../../../kernel/random';
import { FileError, readFile } from '../../../../machine/files';
import { CLIENT_STORE, SERVER_STORE } from '../../../../servers/qnetd/store';
import type { Pcs } from '../context';
import { LibraryError } from '../errors';
import { error, overridable } from '../reports';
import { askHosts, contactReport, RemoteHost } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';
import { isActive, START_SPREAD_MS, SUBPROCESS_MS } from '../rpc/server';
import { certify, removeStore } from './certificates';
import { fail } from './tools';

const SERVICE = 'corosync-qdevice';

/** What pcs says on a host where a command of its own fails. */
async function complaintOf<T>(work: () => Promise<T>): Promise<{ value: T } | { complaint: string }> {
  try {
    return { value: await work() };
  } catch (failure) {
    if (!(failure instanceof LibraryError)) throw failure;
    return { complaint: failure.reports.map(({ message }) => `Error: ${message}`).join('\n') };
  }
}

/** The same on all nodes at once; `work` gives what to say of a node, or null. Ends the command where a node failed. */
async function onNodes(
  pcs: Pcs,
  nodes: readonly string[],
  work: (host: RemoteHost) => Promise<string | null>,
): Promise<void> {
  const { skipOffline } = pcs.options;
  const answers = await askHosts(pcs, readKnownHosts(pcs), nodes, async (host) => {
    await host.process.sleep(SUBPROCESS_MS);
    return complaintOf(() => work(host));
  });
  for (const { host, contact, value } of answers) {
    if (value === undefined) pcs.report(contactReport(host, contact, skipOffline, true));
    else if ('complaint' in value) {
      pcs.report(overridable(`${host}: ${value.complaint}`, skipOffline, '--skip-offline'));
    } else if (value.value !== null) pcs.note(`${host}: ${value.value}`);
  }
  pcs.stopOnErrors();
}

/** Asks the machine of the device's provider. */
async function onProvider<T>(pcs: Pcs, name: string, work: (host: RemoteHost) => Promise<T>): Promise<T> {
  const [answer] = await askHosts(pcs, readKnownHosts(pcs), [name], (host) => complaintOf(() => work(host)));
  if (answer?.value === undefined) pcs.report(contactReport(name, answer?.contact ?? { kind: 'unauthorized' }));
  else if ('complaint' in answer.value) pcs.report(error(`${name}: ${answer.value.complaint}`));
  else return answer.value.value;
  throw new LibraryError();
}

/** Makes the nodes and qnetd know each other. */
export async function shareCertificates(
  pcs: Pcs,
  provider: string,
  cluster: string,
  nodes: readonly string[],
): Promise<void> {
  pcs.note('Setting up qdevice certificates on nodes...');
  const authority = await onProvider(pcs, provider, async (host) => {
    const path = `${SERVER_STORE}/qnetd-cacert.crt`;
    try {
      return { text: readFile(host.machine, path) };
    } catch (failure) {
      if (!(failure instanceof FileError)) throw failure;
      return { problem: `Unable to read certificate: ${failure.text} @ rb_sysopen - ${path}` };
    }
  });
  const { text } = authority;
  if (text === undefined) {
    pcs.report(error(`${provider}: ${authority.problem}`));
    throw new LibraryError();
  }
  await onNodes(pcs, nodes, async (host) => {
    await certify(host, 'trustAuthority', { document: text });
    return null;
  });
  const here = new RemoteHost('', pcs.process.machineName, pcs.process);
  const request = await certify(here, 'request', { cluster });
  const signed = await onProvider(pcs, provider, (host) => certify(host, 'sign', { document: request, cluster }));
  const certificate = await certify(here, 'bundle', { document: signed });
  await onNodes(pcs, nodes, async (host) => {
    await certify(host, 'install', { document: certificate });
    return 'Succeeded';
  });
}

export async function removeCertificates(pcs: Pcs, nodes: readonly string[]): Promise<void> {
  pcs.note('Removing qdevice certificates from nodes...');
  await onNodes(pcs, nodes, async (host) => {
    removeStore(host, CLIENT_STORE);
    return 'Succeeded';
  });
}

const DONE = { enable: 'enabled', disable: 'disabled', start: 'started', stop: 'stopped' } as const;
const DOING = { enable: 'Enabling', disable: 'Disabling', start: 'Starting', stop: 'Stopping' } as const;

/** Has the nodes' systemd do something with corosync-qdevice. It isn't enabled or started where corosync isn't. */
export async function manageClients(
  pcs: Pcs,
  nodes: readonly string[],
  verb: keyof typeof DONE,
  announced = true,
): Promise<void> {
  if (announced) pcs.note(`${DOING[verb]} ${SERVICE}...`);
  await onNodes(pcs, nodes, async (host) => {
    if (verb === 'enable' && (await host.capture(['systemctl', 'is-enabled', 'corosync'])).status !== 0)
      return `not enabling ${SERVICE}: corosync is not enabled`;
    if (verb === 'start' && !isActive(host.machine, 'corosync.service'))
      return `not starting ${SERVICE}: corosync is not running`;
    const late = verb === 'start' ? host.transact((_machine, world) => randomInteger(world, 0, START_SPREAD_MS)) : 0;
    await host.process.sleep(late);
    const { status } = await host.capture(['systemctl', verb, SERVICE]);
    return status === 0 ? `${SERVICE} ${DONE[verb]}` : fail(`${DOING[verb]} ${SERVICE} failed`);
  });
}

/** The daemons read their configuration only when they start. */
export async function reloadClients(pcs: Pcs, nodes: readonly string[]): Promise<void> {
  pcs.note('Reloading qdevice configuration on nodes...');
  await manageClients(pcs, nodes, 'stop', false);
  await manageClients(pcs, nodes, 'start', false);
}
