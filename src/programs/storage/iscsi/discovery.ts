import { notSimulated } from '../../../kernel/support';
import { CONNECT_ERRORS, connect } from '../../../network/reach';
import { lookup } from '../../../network/resolve';
import { listenerAt } from '../../../network/sockets';
import { configured, configWarnings, DISCOVERY_FIELDS, secretsOf } from '../../../servers/iscsid/settings';
import { Status } from '../../../servers/iscsid/state';
import { type Offer, sendTargets, skipsUnwantedChap } from '../../../servers/lio/login';
import { ISCSI_PORT, portalText, samePortal } from '../../../servers/lio/sockets';
import { lioOf } from '../../../servers/lio/state';
import type { Portal, Settings } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import { discoveryAttempt } from './attempts';
import { type Call, complaint, errorText } from './call';
import {
  deleteDiscovery,
  deleteNode,
  discoveryPortals,
  discoveryRecord,
  nodeRecords,
  originOf,
  recordLines,
  sameNode,
  saveDiscovery,
  saveNode,
  updated,
} from './database';
import { activeSessions, logInTo } from './login';
import { deleteNodes, recordsFor } from './node';
import { nodeLines } from './reports';

const failed = (status: number, ...lines: string[]) =>
  complaint(status, ...lines, `Could not perform SendTargets discovery: ${errorText(status)}`);
const nodesFrom = (machine: Machine, portal: Portal) =>
  nodeRecords(machine).filter((record) => samePortal(originOf(record), portal));

function resolve({ process }: Call, host: string): string {
  const found = lookup(process.world, process.machineName, host);
  if (found.kind === 'found') return found.addresses[0] ?? host;
  const reason = found.kind === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
  throw failed(
    Status.connection,
    `Cannot resolve host ${host}. getaddrinfo error: [${reason}]`,
    `cannot resolve host name ${host}`,
    `cannot resolve host name ${host}`,
  );
}

/** Asks a portal for its targets, as often as the record says. */
async function ask(call: Call, portal: Portal, settings: Settings): Promise<Offer[]> {
  const { process } = call;
  // iscsiadm asks the daemon for its configuration file, and then for the initiator's name.
  if (!(await call.reachDaemon()) && !(await call.reachDaemon()))
    throw failed(Status.noDaemon, 'Cannot perform discovery. Initiatorname required.');
  const name = process.machine.iscsi?.daemon?.name;
  if (!name) throw failed(Status.invalid, 'Cannot perform discovery. Invalid Initiatorname.');
  const usesRecord = call.given.value('mode') === 'discoverydb' || !call.given.has('type');
  const discovery = discoveryAttempt(
    portal,
    (machine) => (usesRecord && discoveryRecord(machine, portal)) || configured(machine, DISCOVERY_FIELDS),
  );
  process.announce(discovery);
  const address = resolve(call, portal.address);
  const number = (field: string) => Number({ ...DISCOVERY_FIELDS, ...settings }[`discovery.sendtargets.${field}`]);
  for (let attempt = 0; attempt <= number('reopen_max'); attempt++) {
    if (attempt > 0) process.announce(discovery);
    const way = connect(process.world, process.machineName, address, portal.port, 'tcp');
    if (way.kind === 'connected') {
      const server = process.world.machines[way.machine];
      if (!server || listenerAt(server, address, portal.port, 'tcp')?.process !== '')
        throw failed(Status.connection, `Connection to Discovery Address ${address} failed`);

      const secrets = secretsOf(settings, 'discovery.sendtargets');
      if (secrets && lioOf(server).discovery.enable !== '1' && skipsUnwantedChap(server))
        throw failed(
          Status.fatalLogin,
          'Login authentication failed with target , T bit set on response, but authenticaton not complete',
          `discovery login to ${address} failed, giving up 5`,
        );

      const offers = process.transact((world) =>
        sendTargets(world, world.machines[way.machine] as Machine, address, name, secrets),
      );
      if (offers) return offers;
      throw failed(
        Status.authorization,
        'Login failed to authenticate with target ',
        `discovery login to ${address} rejected: initiator failed authorization`,
      );
    }
    await process.sleep(
      way.kind === 'timeout' ? 1000 * Math.max(1, number('timeo.login_timeout')) : way.kind === 'no-route' ? 3000 : 0,
    );
    await call.complain(
      way.kind === 'timeout'
        ? `connect to ${address} timed out`
        : `cannot make connection to ${address}: ${CONNECT_ERRORS[way.kind]}`,
    );
    await process.sleep(1000);
  }
  throw failed(Status.pduTimeout, `connection login retries (reopen_max) ${number('reopen_max')} exceeded`);
}

/** Without `-o`, records are created, rewritten from iscsid.conf, and removed if their target is gone. */
async function discover(call: Call, portal: Portal, settings: Settings): Promise<void> {
  const { process, given } = call;
  const level = call.level(1);
  const may = (operation: string) => !given.has('op') || call.does(operation);
  if (!call.does('nonpersistent')) saveDiscovery(process, portal, settings);
  const origin = {
    'node.discovery_address': portal.address,
    'node.discovery_port': `${portal.port}`,
    'node.discovery_type': 'send_targets',
  };
  const found = (await ask(call, portal, settings)).flatMap((offer) => recordsFor(call, offer, origin));
  for (let record = 0; record <= found.length; record++) await call.complain(...configWarnings(process.machine));

  const kept = [...found, ...activeSessions(process.machine)];
  for (const old of may('delete') ? nodesFrom(process.machine, portal) : []) {
    const isAsked = !given.has('interface') || given.values('interface').includes(old.iface);
    if (isAsked && !kept.some((record) => sameNode(record, old))) deleteNode(process, old);
  }
  if (found.length === 0) throw complaint(Status.nothingFound, 'No portals found');
  for (const record of found) {
    const old = nodeRecords(process.machine).find((other) => sameNode(other, record));
    if (!may(old ? 'update' : 'new')) continue;
    if (old) deleteNode(process, old);
    saveNode(process, record);
  }
  await call.print(...nodeLines(found, level));
  if (given.has('login')) await logInTo(call, found);
}

async function list(call: Call): Promise<void> {
  const { machine } = call.process;
  const portals = discoveryPortals(machine);
  if (call.level(1) === 0) await call.print(...portals.map((portal) => `${portalText(portal)} via sendtargets`));
  else {
    const sections = {
      SENDTARGETS: portals.flatMap((portal) => [
        `DiscoveryAddress: ${portal.address},${portal.port}`,
        ...nodeLines(nodesFrom(machine, portal), 1),
      ]),
      iSNS: [],
      STATIC: nodeLines(nodesFrom(machine, { address: '', port: 0 }), 1),
      FIRMWARE: [],
    };
    for (const [title, lines] of Object.entries(sections))
      await call.print(`${title}:`, lines.join('\n') || 'No targets found.');
  }
  if (portals.length === 0) throw complaint(Status.nothingFound);
}

/** `discovery` asks at once, by iscsid.conf; `discoverydb` only with `-D`, by the portal's record. */
export async function discoveryMode(call: Call): Promise<void> {
  const { process, given } = call;
  const isDatabase = given.value('mode') === 'discoverydb';
  const type = given.value('type') ?? '';
  if (type === 'isns') throw complaint(Status.invalid, notSimulated('iSNS', 'iscsiadm -m discovery -t st'));
  if (type === 'slp' || type === 'fw') throw complaint(Status.nothingFound, 'No portals found');
  const isSendTargets = type === 'st' || type === 'sendtargets';
  if (!call.portal && isSendTargets) throw complaint(Status.invalid, 'Please specify portal as <ipaddr>[:<ipport>]');
  if (!call.portal) return list(call);
  const portal = { address: call.portal.address, port: call.portal.port ?? ISCSI_PORT };
  const label = `[${portal.address},${portal.port}]`;
  const stored = discoveryRecord(process.machine, portal);
  const fresh = configured(process.machine, DISCOVERY_FIELDS);
  if (isSendTargets && !isDatabase) return discover(call, portal, fresh);
  if (given.has('discover') && (isSendTargets || stored)) return discover(call, portal, stored ?? fresh);
  if (!isDatabase && (call.does('new') || call.does('update')))
    throw complaint(
      Status.invalid,
      'Operations new and update for discovery mode is not supported. Use discoverydb mode.',
    );
  if (call.does('new')) {
    saveDiscovery(process, portal, fresh);
    return call.print(`New discovery record for ${label} added.`);
  }
  if (!stored) throw complaint(Status.invalid, `Discovery record ${label} not found${isDatabase ? '.' : '!'}`);
  if (given.has('login')) return discover(call, portal, stored);
  if (call.does('update'))
    return saveDiscovery(process, portal, updated(DISCOVERY_FIELDS, stored, call.changes, 'Could not update record'));
  if (!call.does('delete'))
    return call.print(...recordLines(process.machine, DISCOVERY_FIELDS, stored, given.has('show') ? 'open' : 'masked'));
  deleteNodes(call, nodesFrom(process.machine, portal));
  deleteDiscovery(process, portal);
}
