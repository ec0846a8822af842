/** Disaster recovery: two clusters note each other's nodes and roles. Nothing fails over because of it. */
import { readFileIfThere, removeFileIfThere } from '../../../machine/files';
import { answered, knownAmong, step } from './cluster/setup-hosts';
import type { Pcs } from './context';
import { localConf, parseConf } from './corosync-conf';
import { LibraryError, PcsError } from './errors';
import { error, quoteList } from './reports';
import { command, PcsUsageError, type Router } from './router';
import { askHosts, contactReport } from './rpc/client';
import { readKnownHosts } from './rpc/hosts';
import { COROSYNC_CONF, DR_CONFIG, putFile } from './rpc/server';

const ROLES = { PRIMARY: 'Primary', RECOVERY: 'Recovery' } as const;
type Role = keyof typeof ROLES;

interface Site {
  readonly role: Role;
  readonly nodes: readonly { readonly name: string }[];
}

interface Sites {
  readonly local: { readonly role: Role };
  readonly remote_sites: readonly Site[];
}

const namesOf = ({ nodes }: Pick<Site, 'nodes'>) => nodes.map(({ name }) => name);

function fail(pcs: Pcs, message: string): never {
  pcs.report(error(message));
  throw new LibraryError();
}

const isSite = (site: Partial<Site> | null) =>
  Object.hasOwn(ROLES, site?.role ?? '') && Array.isArray(site?.nodes) && site.nodes.every((node) => node?.name);

function load(pcs: Pcs, args: string[]): Sites {
  if (args.length > 0) throw new PcsUsageError();
  const text = pcs.readFileIfThere(DR_CONFIG) ?? fail(pcs, 'Disaster-recovery is not configured');
  try {
    const sites = JSON.parse(text) as Sites | null;
    if (Array.isArray(sites?.remote_sites) && [{ ...sites.local, nodes: [] }, ...sites.remote_sites].every(isSite))
      return sites;
  } catch (failure) {
    if (!(failure instanceof SyntaxError)) throw failure;
  }
  return fail(pcs, `Unable to parse disaster-recovery configuration file '${DR_CONFIG}'`);
}

function config(pcs: Pcs, args: string[]): void {
  const { local, remote_sites: remote } = load(pcs, args);
  pcs.print(`Local site:\n  Role: ${ROLES[local.role]}`);
  for (const site of remote) {
    pcs.print(`Remote site:\n  Role: ${ROLES[site.role]}\n  Nodes:`);
    for (const name of namesOf(site).sort()) pcs.print(`    ${name}`);
  }
}

/** The nodes of the cluster that a host belongs to. */
async function clusterOf(pcs: Pcs, host: string): Promise<string[]> {
  const [answer] = await askHosts(pcs, readKnownHosts(pcs), [host], async ({ machine }) =>
    readFileIfThere(machine, COROSYNC_CONF),
  );
  if (answer?.value === undefined) {
    if (answer && answer.contact.kind !== 'connected') pcs.report(contactReport(host, answer.contact, true));
    fail(pcs, 'Unable to perform operation on any available node/host, therefore it is not possible to continue');
  }
  const conf = parseConf(answer.value);
  return typeof conf === 'string' ? fail(pcs, conf) : namesOf(conf);
}

async function distribute(pcs: Pcs, to: Site, other: Site): Promise<void> {
  const sites: Sites = { local: { role: to.role }, remote_sites: [other] };
  pcs.note(`Sending 'disaster-recovery config' to ${quoteList(namesOf(to))}`);
  const answers = await step(pcs, readKnownHosts(pcs), namesOf(to), async (remote) =>
    remote.transact((machine, world) => putFile(machine, world, DR_CONFIG, JSON.stringify(sites, null, 4), 0o600)),
  );
  for (const host of answered(answers))
    pcs.note(`${host}: successful distribution of the file 'disaster-recovery config'`);
  pcs.stopOnErrors();
}

async function setRecoverySite(pcs: Pcs, args: string[]): Promise<void> {
  const [host, ...rest] = args;
  if (host === undefined || rest.length > 0) throw new PcsUsageError();
  if (pcs.readFileIfThere(DR_CONFIG) !== undefined) pcs.report(error('Disaster-recovery already configured'));
  const own = namesOf(localConf(pcs));
  if (own.includes(host)) pcs.report(error(`Node '${host}' is part of local cluster`));
  const site = (role: Role, hosts: string[]): Site => ({
    nodes: knownAmong(pcs, hosts).map((name) => ({ name })),
    role,
  });
  const primary = site('PRIMARY', own);
  knownAmong(pcs, [host]);
  pcs.stopOnErrors();
  const recovery = site('RECOVERY', await clusterOf(pcs, host));
  pcs.stopOnErrors();
  await distribute(pcs, recovery, primary);
  await distribute(pcs, primary, recovery);
}

/** The local site and then the remote ones, with those of their nodes that pcs knows. */
export function siteHosts(pcs: Pcs, args: string[]): { role: Role; hosts: string[] }[] {
  const { local, remote_sites: remote } = load(pcs, args);
  const sites = [{ ...local, nodes: localConf(pcs).nodes }, ...remote].map((site) => ({
    role: site.role,
    hosts: knownAmong(pcs, namesOf(site), true),
  }));
  if (sites.some(({ hosts }) => hosts.length === 0)) fail(pcs, 'None of hosts is known to pcs.');
  return sites;
}

export const siteTitle = (at: number, role: Role) =>
  `${at === 0 ? '--- Local' : '\n--- Remote'} cluster - ${ROLES[role]} site ---`;

/** pcs 0.11.5 asks every node for a command that its own pcsd doesn't have, so this never shows a status. */
async function status(pcs: Pcs, args: string[]): Promise<void> {
  const sites = siteHosts(pcs, args);
  const hosts = sites.flatMap((site) => site.hosts);
  for (const { host, contact } of await askHosts(pcs, readKnownHosts(pcs), hosts, async () => {})) {
    if (contact.kind === 'connected')
      pcs.note(`Error: ${host}: Unknown command 'status.full_cluster_status_plaintext'`);
    else pcs.report(contactReport(host, contact, true));
  }
  for (const [at, { role }] of sites.entries()) {
    pcs.print(siteTitle(at, role));
    pcs.print('Error: Unable to get status of the cluster from any node');
  }
  throw new PcsError('Unable to get status of all sites');
}

/** `--skip-offline` only excuses hosts that pcs doesn't know. */
async function destroy(pcs: Pcs, args: string[]): Promise<void> {
  const sites = [...load(pcs, args).remote_sites, localConf(pcs)];
  const hosts = knownAmong(pcs, sites.flatMap(namesOf), pcs.options.skipOffline);
  pcs.stopOnErrors();
  pcs.note(`Requesting remove 'pcs disaster-recovery config' from ${quoteList(hosts)}`);
  const answers = await step(pcs, readKnownHosts(pcs), hosts, async (remote) =>
    remote.transact((machine) => removeFileIfThere(machine, DR_CONFIG, pcs.now)),
  );
  for (const host of answered(answers))
    pcs.note(`${host}: successful removal of the file 'pcs disaster-recovery config'`);
  pcs.stopOnErrors();
}

export const dr: Router = {
  commands: {
    config: command('', config),
    'set-recovery-site': command('--request-timeout', setRecoverySite),
    status: command('--full --hide-inactive --request-timeout', status),
    destroy: command('--request-timeout --skip-offline', destroy),
  },
};
