import { enablementOf } from '../../../../machine/enablement';
import { exists, parentPath, readFileIfThere } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { walk } from '../../../../xml/walk';
import { IdMaker } from '../cib/ids';
import { newElement, updateSet } from '../cib/nvset';
import { makeKey } from '../cluster/random';
import { step } from '../cluster/setup-hosts';
import type { Pcs } from '../context';
import { localConf } from '../corosync-conf';
import { PcsError } from '../errors';
import { error, overridable, quoteList } from '../reports';
import { deleteResource } from '../resource/delete';
import { idOf, resourcesOf } from '../resource/find';
import { allOperations, operationElement } from '../resource/operation';
import { command, PcsUsageError, type Router, type Run } from '../router';
import { askHosts, contactReport } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';
import { isActive, putFile } from '../rpc/server';
import { groupByKeywords, parseOptions, wordsOf } from '../text';
import { badOptions } from '../validate';
import { BOOTH_FOLDER, BoothConf, boothPaths, instanceOf, loadBooth, parseBooth } from './conf';

/** Length of a booth key, in bytes. */
const KEY_BYTES = 64;
/** Writing the files on a host, in ms. */
const WRITE_MS = 150;
const BOOTH = '/usr/sbin/booth';
/** Exit status of `booth status` on a node where the daemon isn't. */
const NOT_RUNNING = 7;

const TICKET_OPTIONS = [
  'acquire-after',
  'attr-prereq',
  'before-acquire-handler',
  'expire',
  'mode',
  'renewal-freq',
  'retries',
  'timeout',
  'weights',
];
/** Names that stand outside of tickets: no ticket can have them, forced or not. */
const GLOBAL_OPTIONS = ['arbitrator', 'authfile', 'enable-authfile', 'name', 'port', 'site', 'ticket', 'transport'];

/** `--booth-conf` and `--booth-key` go together. */
function checkPaths(pcs: Pcs): void {
  const [conf, key] = ['--booth-conf', '--booth-key'].map((name) => pcs.options.has(name));
  if (conf === key) return;
  const [first, second] = conf ? ['--booth-conf', '--booth-key'] : ['--booth-key', '--booth-conf'];
  throw new PcsError(`When ${first} is specified, ${second} must be specified as well`);
}

function setup(pcs: Pcs, args: string[]): void {
  checkPaths(pcs);
  const groups = groupByKeywords(args, ['sites', 'arbitrators']);
  const sites = wordsOf(groups, 'sites');
  const arbitrators = wordsOf(groups, 'arbitrators');
  if (wordsOf(groups, '').length > 0 || sites.length === 0) throw new PcsUsageError();
  const peers = [...sites, ...arbitrators];
  if (sites.length < 2) {
    pcs.report(error(`lack of sites for booth configuration (need 2 at least): sites ${quoteList(sites)}`));
  }
  if (peers.length % 2 === 0) pcs.report(error(`odd number of peers is required (entered ${peers.length} peers)`));
  const twice = new Set(peers.filter((peer, at) => peers.indexOf(peer) !== at));
  if (twice.size > 0) pcs.report(error(`duplicate address for booth configuration: ${quoteList(twice)}`));
  pcs.stopOnErrors();
  const paths = boothPaths(pcs);
  const own = pcs.options.has('--booth-conf');
  for (const path of own ? [] : [paths.conf, paths.key]) {
    if (!exists(pcs.process.machine, path)) continue;
    const what = path === paths.key ? 'Booth key' : 'Booth configuration';
    pcs.report(overridable(`${what} file '${path}' already exists`, pcs.options.force));
  }
  pcs.stopOnErrors();
  const item = (name: string) => (value: string) => ({ name, value, options: [] });
  const conf = new BoothConf([
    item('authfile')(paths.key),
    ...sites.map(item('site')),
    ...arbitrators.map(item('arbitrator')),
  ]);
  write(pcs, paths.key, makeKey(pcs, KEY_BYTES), 0o600);
  write(pcs, paths.conf, conf.text, 0o644);
}

const notInstalled = error(`Configuration directory for booth '${BOOTH_FOLDER}' is missing. Is booth installed?`);

/** Files of booth's own place are pcs' to make; others are the user's. */
function write(pcs: Pcs, path: string, text: string, mode: number): void {
  if (pcs.options.has('--booth-conf')) pcs.writeFile(path, text, mode);
  else if (!exists(pcs.process.machine, BOOTH_FOLDER)) pcs.report(notInstalled);
  else pcs.process.transact((world, machine) => putFile(machine, world, path, text, mode));
  pcs.stopOnErrors();
}

function addTicket(pcs: Pcs, args: string[]): void {
  checkPaths(pcs);
  const [ticket, ...rest] = args;
  if (ticket === undefined) throw new PcsUsageError();
  const options = parseOptions(rest);
  const conf = loadBooth(pcs);
  if (!/^[a-z\d-]{1,63}$/i.test(ticket)) {
    pcs.report(error(`booth ticket name '${ticket}' is not valid, use up to 63 alphanumeric characters or dash`));
  } else if (conf.tickets.includes(ticket)) {
    pcs.report(error(`booth ticket name '${ticket}' already exists in configuration`));
  }
  const names = [...options.keys()].filter((name) => !TICKET_OPTIONS.includes(name));
  const global = names.filter((name) => GLOBAL_OPTIONS.includes(name));
  const unknown = names.filter((name) => !GLOBAL_OPTIONS.includes(name));
  if (global.length > 0) pcs.report(badOptions(global, TICKET_OPTIONS, 'booth ticket'));
  if (unknown.length > 0) pcs.report(badOptions(unknown, TICKET_OPTIONS, 'booth ticket', pcs.options.force));
  for (const [name, value] of options) if (value.trim() === '') pcs.report(error(`${name} cannot be empty`));
  pcs.stopOnErrors();
  conf.addTicket(ticket, options);
  write(pcs, boothPaths(pcs).conf, conf.text, 0o644);
}

function removeTicket(pcs: Pcs, args: string[]): void {
  checkPaths(pcs);
  const [ticket, ...rest] = args;
  if (ticket === undefined || rest.length > 0) throw new PcsUsageError();
  const conf = loadBooth(pcs);
  if (!conf.tickets.includes(ticket)) pcs.report(error(`booth ticket name '${ticket}' does not exist`));
  pcs.stopOnErrors();
  conf.removeTicket(ticket);
  write(pcs, boothPaths(pcs).conf, conf.text, 0o644);
}

async function config(pcs: Pcs, args: string[]): Promise<void> {
  const [node, ...rest] = args;
  if (rest.length > 0) throw new PcsUsageError();
  if (node === undefined) {
    pcs.print(loadBooth(pcs).text.trimEnd());
    return;
  }
  const [conf] = await fetchFiles(pcs, node);
  pcs.print(conf?.text.trimEnd() ?? '');
}

/** An instance's configuration on a machine, and the key that it names if that lies beside it. */
function filesOn(pcs: Pcs, machine: Machine): { path: string; text: string; mode: number }[] {
  const file = (path: string, mode: number) => {
    const text = readFileIfThere(machine, path);
    return text === undefined || parentPath(path) !== BOOTH_FOLDER ? [] : [{ path, text, mode }];
  };
  const conf = file(boothPaths(pcs).conf, 0o644);
  const keys = parseBooth(conf[0]?.text ?? '')?.values('authfile') ?? [];
  return [...conf, ...keys.flatMap((path) => file(path, 0o600))];
}

async function fetchFiles(pcs: Pcs, node: string) {
  const [answer] = await step(pcs, readKnownHosts(pcs), [node], async ({ machine }) => filesOn(pcs, machine));
  if (answer?.value?.length === 0) pcs.report(error(`${node}: Config doesn't exist`));
  pcs.stopOnErrors();
  return answer?.value ?? [];
}

/** The usual instance goes without its name. */
const configName = (pcs: Pcs) => (instanceOf(pcs) === 'booth' ? 'config' : `config '${instanceOf(pcs)}'`);
const instanceError = (pcs: Pcs, text: string) => pcs.report(error(`booth instance '${instanceOf(pcs)}' ${text}`));

async function pull(pcs: Pcs, args: string[]): Promise<void> {
  const [node, ...rest] = args;
  if (node === undefined || rest.length > 0) throw new PcsUsageError();
  pcs.note(`Fetching booth ${configName(pcs)} from node '${node}'...`);
  for (const { path, text, mode } of await fetchFiles(pcs, node)) write(pcs, path, text, mode);
  pcs.note(`Booth ${configName(pcs)} saved`);
}

async function sync(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  loadBooth(pcs);
  const files = filesOn(pcs, pcs.process.machine);
  const nodes = localConf(pcs).nodes.map((node) => node.name);
  pcs.note('Sending booth configuration to cluster nodes...');
  const answers = await askHosts(pcs, readKnownHosts(pcs), nodes, async (remote) => {
    await remote.process.sleep(WRITE_MS);
    if (!exists(remote.machine, BOOTH_FOLDER)) return false;
    for (const { path, text, mode } of files)
      remote.transact((machine, world) => putFile(machine, world, path, text, mode));
    return true;
  });
  for (const { host, contact, value } of answers) {
    if (value) pcs.note(`${host}: Booth ${configName(pcs)} saved`);
    else if (value === false) pcs.report({ ...notInstalled, context: host });
    else pcs.report(contactReport(host, contact, pcs.options.skipOffline, true));
  }
  pcs.stopOnErrors();
}

const parameterOf = (resource: Element, name: string) =>
  [...walk(resource)].find(({ attributes }) => attributes.name === name)?.attributes.value;

/** Booth's resource in the CIB: the one whose config is this instance's file. */
function serviceIn(pcs: Pcs, cib: Element): Element | undefined {
  return [...walk(resourcesOf(cib))].find(
    (element) => element.attributes.type === 'booth-site' && parameterOf(element, 'config') === boothPaths(pcs).conf,
  );
}

/** The site's address, which is in one group with it. */
function addressIn(pcs: Pcs, cib: Element): Element | undefined {
  const service = serviceIn(pcs, cib);
  const group = service && resourcesOf(cib).children.find(({ children }) => children.includes(service));
  return group?.children.find((child) => child.attributes.type === 'IPaddr2');
}

async function destroy(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  if (!pcs.options.force) loadBooth(pcs);
  const service = serviceIn(pcs, await pcs.cib());
  const { machine } = pcs.process;
  const unit = `booth@${instanceOf(pcs)}.service`;
  if (service) instanceError(pcs, `is used in cluster resource '${idOf(service)}'`);
  if (isActive(machine, unit)) instanceError(pcs, 'is used - it is running by systemd');
  if (enablementOf(machine, unit) === 'enabled') instanceError(pcs, 'is used - it is enabled in systemd');
  pcs.stopOnErrors();
  await pcs.process.capture(['rm', '-f', ...filesOn(pcs, machine).map(({ path }) => path)]);
}

/** `pcs booth create ip`: an address and booth itself, in one group. */
async function create(pcs: Pcs, args: string[]): Promise<void> {
  const [keyword, address, ...rest] = args;
  if (keyword !== 'ip' || address === undefined || rest.length > 0) throw new PcsUsageError();
  // The address is the one that clients find booth at; nobody asks whether the configuration names it as a site.
  loadBooth(pcs);
  const cib = await pcs.cib();
  const present = serviceIn(pcs, cib);
  if (present) instanceError(pcs, 'is already created as cluster resource');
  pcs.stopOnErrors();
  const ids = new IdMaker(cib);
  const make = (name: string, provider: string, type: string, option: string, value: string) => {
    const element = newElement('primitive', { id: ids.make(name), class: 'ocf', type, provider });
    updateSet(element, 'instance_attributes', new Map([[option, value]]), ids);
    const agent = pcs.installation.agents.agent('ocf', provider, type);
    const operations = allOperations(pcs, [], agent, 'ocf', false);
    const list = operations.map((operation) => operationElement(cib, idOf(element), operation, ids));
    element.children.push(newElement('operations', {}, list));
    return element;
  };
  const group = newElement('group', { id: ids.make(`booth-${instanceOf(pcs)}-group`) }, [
    make(`booth-${instanceOf(pcs)}-ip`, 'heartbeat', 'IPaddr2', 'ip', address),
    make(`booth-${instanceOf(pcs)}-service`, 'pacemaker', 'booth-site', 'config', boothPaths(pcs).conf),
  ]);
  resourcesOf(cib).children.push(group);
  await pcs.push(cib);
}

async function deleteOneByOne(pcs: Pcs, ids: readonly string[]): Promise<void> {
  for (const id of ids) await deleteResource(pcs, id);
}

/** `pcs booth delete`: the address first, so that the group goes with booth. */
export async function remove(pcs: Pcs, args: string[], deleteAll = deleteOneByOne): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const service = serviceIn(pcs, await pcs.cib());
  if (!service) {
    instanceError(pcs, 'not found in cib');
    pcs.stopOnErrors();
    return;
  }
  const address = addressIn(pcs, await pcs.cib());
  await deleteAll(pcs, [...(address ? [address] : []), service].map(idOf));
}

async function restart(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const service = serviceIn(pcs, await pcs.cib());
  if (!service) instanceError(pcs, 'not found in cib');
  pcs.stopOnErrors();
  const result = await pcs.process.capture(['crm_resource', '--restart', '--resource', service ? idOf(service) : '']);
  if (result.status !== 0) throw new PcsError(`${result.stdout}${result.stderr}`.trimEnd());
}

/** What booth's own program prints. */
async function ask(pcs: Pcs, argv: string[], complaint: string): Promise<string> {
  const { status, stdout, stderr } = await pcs.process.capture([BOOTH, ...argv, '-c', instanceOf(pcs)]);
  if (status === 0 || status === NOT_RUNNING) return stdout;
  if (exists(pcs.process.machine, BOOTH)) throw new PcsError(`unable to ${complaint}: ${stderr.trimEnd()}`);
  throw new PcsError(`unable to run command ${BOOTH} ${argv.join(' ')}: No such file or directory: '${BOOTH}'`);
}

/** `pcs booth status`, also called `pcs status booth`. */
export async function boothStatus(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const daemon = await ask(pcs, ['status'], 'get status of booth daemon');
  const tickets = await ask(pcs, ['list'], 'get status of booth tickets');
  const peers = await ask(pcs, ['peers'], 'get status of booth peers');
  if (tickets) pcs.print(`TICKETS:\n${tickets}`);
  if (peers) pcs.print(`PEERS:\n${peers}`);
  if (daemon) pcs.print(`DAEMON STATUS:\n${daemon}`);
}

async function localSite(pcs: Pcs): Promise<string> {
  const resource = addressIn(pcs, await pcs.cib());
  const address = resource && parameterOf(resource, 'ip');
  if (address === undefined) throw new PcsError('cannot determine local site ip, please specify site parameter');
  return address;
}

function ticketCommand(verb: 'grant' | 'revoke'): Run {
  return async (pcs, args) => {
    const [ticket, named, ...rest] = args;
    if (ticket === undefined || rest.length > 0) throw new PcsUsageError();
    const site = named ?? (await localSite(pcs));
    await ask(pcs, [verb, '-s', site, ticket], `${verb} booth ticket '${ticket}' for site '${site}', reason`);
  };
}

/** The arbitrator's service on this host. */
function service(verb: 'start' | 'stop' | 'enable' | 'disable'): Run {
  return async (pcs, args) => {
    if (args.length > 0) throw new PcsUsageError();
    const unit = `booth@${instanceOf(pcs)}`;
    const result = await pcs.process.capture(['systemctl', verb, unit]);
    const said = result.stderr.trimEnd();
    if (result.status !== 0) pcs.report(error(`Unable to ${verb} ${unit}: ${said}`));
    pcs.stopOnErrors();
    const done = { start: 'started', stop: 'stopped', enable: 'enabled', disable: 'disabled' }[verb];
    pcs.note(`${unit} ${done}`);
  };
}

const FILES = '--name --booth-conf --booth-key';

export const booth: Router = {
  commands: {
    setup: command(`--force ${FILES}`, setup),
    destroy: command('--force --name', destroy),
    config: command('--name', config),
    create: command('-f --name', create),
    delete: command('-f --name', remove),
    remove: command('-f --name', remove),
    restart: command('--name', restart),
    status: command('--name', boothStatus),
    pull: command('--name', pull),
    sync: command('--skip-offline --name', sync),
    start: command('--name', service('start')),
    stop: command('--name', service('stop')),
    enable: command('--name', service('enable')),
    disable: command('--name', service('disable')),
    ticket: {
      commands: {
        add: command(`--force ${FILES}`, addTicket),
        delete: command(FILES, removeTicket),
        remove: command(FILES, removeTicket),
        grant: command('--name', ticketCommand('grant')),
        revoke: command('--name', ticketCommand('revoke')),
      },
    },
  },
};
