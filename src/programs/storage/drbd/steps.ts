import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { noticeSettings } from '../../../machine/support-notice';
import { holdsAddress } from '../../../network/interfaces';
import { deviceNamed, findDevice, isBusy } from '../../../storage/devices';
import { DENIALS, type Denial, type Outcome } from '../../../storage/drbd/denials';
import { layoutOf } from '../../../storage/drbd/metadata';
import * as kernel from '../../../storage/drbd/requests';
import { demote, promote } from '../../../storage/drbd/roles';
import { drbdLog, partnerOf, publish, type Side, sideAt, sidesPerPeer } from '../../../storage/drbd/side';
import { deviceName, isDrbd9, keyOf, statesOf } from '../../../storage/drbd/states';
import { readContent } from '../../../storage/io';
import { changeDevice } from '../../../storage/udev';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { CommandError, refuse } from '../../kit/errors';
import { invalidChoice } from './options';
import type { Peer, Plan } from './plans';
import { isClient } from './resource';
import { DRBD_SETTINGS } from './setting-support';
import { BAD_CONFIG } from './tokens';

/** Whether an option was given. */
type Flags = (name: string) => boolean;

type Request = (side: Side) => Outcome;

const firstOutcome = (sides: readonly Side[], request: Request) => sides.map(request).find(Boolean);
const toEachPeer =
  (request: Request): Request =>
  (side) =>
    firstOutcome(sidesPerPeer(side), request);
const toEachCopy =
  (request: Request): Request =>
  (side) =>
    firstOutcome(
      sidesPerPeer(side).filter(({ connection }) => !connection.isPeerClient),
      request,
    );

const disconnecting = (isForced: boolean): Request => (isForced ? kernel.disconnectByForce : kernel.disconnect);

/** Commands that are about a resource as a whole, and not about each of its volumes. */
export const isResourceWide = (verb: string): boolean =>
  /^(primary|secondary|down|status|role|cstate|dump|sh-resource)$/.test(verb);

/** What can be asked of a resource that the kernel has, by drbdsetup and drbdadm alike. */
export const REQUESTS = {
  primary: (side, has) => promote(side, has('force')),
  secondary: demote,
  down: kernel.down,
  detach: kernel.detach,
  disconnect: (side, has) => toEachPeer(disconnecting(has('force')))(side),
  outdate: kernel.outdate,
  invalidate: kernel.invalidate,
  'invalidate-remote': toEachCopy((side) => kernel.invalidate(partnerOf(side))),
  verify: toEachCopy(kernel.verify),
  resize: kernel.resize,
  'pause-sync': toEachCopy((side) =>
    side.connection.sync ? kernel.pauseResync(side, true) : refuse(notSimulated('Pausing a resync before it starts')),
  ),
  'resume-sync': toEachCopy((side) => kernel.pauseResync(side, false)),
  'resume-io': toEachPeer(({ connection }) => void delete connection.fencing),
  'new-current-uuid': (side, has) => kernel.newGeneration(side, has('clear-bitmap')),
} satisfies Record<string, (side: Side, has: Flags) => Outcome>;

export const isRequest = (verb: string): verb is keyof typeof REQUESTS => Object.hasOwn(REQUESTS, verb);

interface Subject {
  readonly name: string;
  readonly minor: number;
}

/** drbdsetup names a resource, or a minor number. */
function objectOf(machine: Machine, verb: string, { name, minor }: Subject): string {
  const byName = isDrbd9(machine)
    ? /^(?!attach|detach|resize|outdate|invalidate$|dstate)/
    : /^(down|status|connect|disconnect)$/;
  return byName.test(verb) ? name : String(minor);
}

/** drbdsetup has failed. drbdadm adds which command that was. */
export class DrbdsetupError extends CommandError {
  readonly said: string;

  constructor(machine: Machine, verb: string, subject: Subject, text: string, status: number) {
    const object = objectOf(machine, verb, subject);
    super(
      `${object}: ${text}\nCommand 'drbdsetup${isDrbd9(machine) ? '' : '-84'} ${verb} ${object}' terminated with exit code ${status}`,
      status,
    );
    this.said = `${object}: ${text}`;
  }
}

function denied(machine: Machine, verb: string, subject: Subject, denial: Denial): DrbdsetupError {
  const [code, text] = DENIALS[denial];
  return new DrbdsetupError(
    machine,
    verb,
    subject,
    `${code < 0 ? 'State change failed' : 'Failure'}: (${code}) ${text}`,
    code > 0 ? 10 : denial === 'noGoodData' ? 17 : 11,
  );
}

/** A refusal is given, not thrown: what the kernel did before it stays done. */
export type Result = CommandError | 'blocked' | undefined;

export function ask(side: Side, verb: string, request: (side: Side) => Outcome): Result {
  const outcome = kernel.hasUnresponsivePeer(side) ? 'blocked' : request(side);
  if (outcome === 'blocked') return outcome;
  publish(side);
  return outcome ? denied(side.machine, verb, side.resource, outcome) : undefined;
}

const subjectOf = ({ name, own }: Plan): Subject => ({ name, minor: own.device });
export const sideFor = (
  world: World,
  machine: Machine,
  volume: { readonly name: string; readonly volume?: number },
): Side | undefined => sideAt(world, { machine: machine.name, resource: keyOf(volume) });

export function knownSide(world: World, machine: Machine, plan: Plan, verb: string): Side {
  const side = sideFor(world, machine, plan);
  if (side) return side;
  const isMinor = objectOf(machine, verb, subjectOf(plan)) !== plan.name;
  const text = isMinor
    ? 'Failure: (127) Device minor not allocated'
    : /status|role|state/.test(verb)
      ? 'No such resource'
      : 'Failure: (158) Unknown resource';
  throw new DrbdsetupError(machine, verb, subjectOf(plan), text, 10);
}

export const formatOf = (machine: Machine): string => (isDrbd9(machine) ? 'v09' : 'v08');

/** drbdmeta has failed. */
export function metaFailure(machine: Machine, { own }: Plan, verb: string, text: string, code = 20): never {
  const where = own['meta-disk'] === 'internal' ? `${own.disk} internal` : `${own['meta-disk']} flex-external`;
  refuse(
    `${text}\nCommand 'drbdmeta ${own.device} ${formatOf(machine)} ${where} ${verb}' terminated with exit code ${code}`,
    verb === 'apply-al' ? 1 : code,
  );
}

/** The devices of a resource that isn't attached, and the metadata on them. */
export function openLower(world: World, machine: Machine, plan: Plan, verb: string) {
  const { own } = plan;
  if (sideFor(world, machine, plan)?.resource.disk)
    metaFailure(machine, plan, verb, `Device '${own.device}' is configured!`);
  const open = (path: string) => {
    const found = findDevice(machine, path);
    return found && !isBusy(machine, found)
      ? found
      : metaFailure(
          machine,
          plan,
          verb,
          `open(${path}) failed: ${found ? 'Device or resource busy' : 'No such file or directory'}`,
        );
  };
  const device = open(own.disk);
  const metaDevice = own['meta-disk'] === 'internal' ? device : open(own['meta-disk']);
  const layout = layoutOf(device, metaDevice.name);
  return {
    device,
    metaDevice,
    ...layout,
    meta: readContent({ world, machine, device: metaDevice }, 'drbd', layout.metaOffset),
  };
}

export const NO_METADATA = 'No valid meta data found';

const BY_DISK = 'drbd/by-disk/';

export function attach(side: Side, plan: Plan): Result {
  const {
    device,
    metaDevice,
    room,
    metaOffset,
    meta = refuse(NO_METADATA),
  } = openLower(side.world, side.machine, plan, 'apply-al');
  const nodeId = isDrbd9(side.machine) ? plan.own.nodeId : undefined;
  if (nodeId !== undefined && nodeId !== (meta.nodeId ?? nodeId)) {
    drbdLog(side, 'device', `ambiguous node id: meta-data: ${meta.nodeId}, config: ${nodeId}`, 3);
    return denied(side.machine, 'attach', side.resource, 'otherNodeId');
  }

  const name = deviceName(side.resource);
  const { disk, alias } = plan.own;
  const others = deviceNamed(side.machine, name)?.links.filter((link) => !link.startsWith(BY_DISK)) ?? [];
  changeDevice(side.world, side.machine, name, {
    links: [...new Set([...others, BY_DISK + disk.replace('/dev/', ''), ...(alias ? [alias] : [])])],
  });
  return ask(side, 'attach', () =>
    kernel.attach(side, {
      device: device.name,
      metaDevice: metaDevice.name,
      room,
      metaOffset,
      meta: { ...structuredClone(meta), ...(nodeId !== undefined && { nodeId }) },
    }),
  );
}

function linkOf(
  { world, machine }: Side,
  { name, place, own, options }: Plan,
  peer: Peer | undefined,
  discardsData: boolean,
) {
  if (!peer)
    refuse(
      `${place}: in resource ${name}:\n\tMissing section 'on <PEER> { ... }'.\nresource ${name}: cannot configure network without knowing my peer.`,
      BAD_CONFIG,
    );
  if (options['disable-ip-verification'] !== 'yes' && !holdsAddress(world, machine, peer.local.address))
    refuse(
      `${own.place}: in resource ${name}, on ${own.name}:\n\tIP ${peer.local.address} not found on this host.`,
      BAD_CONFIG,
    );
  return { local: { ...peer.local }, remote: { ...peer.remote }, discardsData };
}

/** A host that was renamed in the file is still the only peer. */
const peerOf = ({ connection }: Side, { peers }: Plan) =>
  peers.length === 1 ? peers[0] : peers.find(({ name }) => name === connection.peerName);

/** A volume's connections that the command is about: all, or the one that `RESOURCE:PEER` names. */
export const namedSides = (side: Side, { onlyPeer }: Plan): Side[] =>
  sidesPerPeer(side).filter(({ connection }) => connection.peerName === (onlyPeer ?? connection.peerName));

export function disconnect(side: Side, plan: Plan, isForced: boolean): Result {
  const peer = peerOf(side, plan);
  if (peer && !side.connection.link && !isDrbd9(side.machine)) return unknownConnection(peer);

  return ask(side, 'disconnect', () => firstOutcome(namedSides(side, plan), disconnecting(isForced)));
}

/** DRBD 8.4 knows a connection by its two addresses, and forgets them when it goes StandAlone. */
function unknownConnection({ local, remote }: Plan['peers'][number]): CommandError {
  const ends = [local, remote].map(({ address, port }) =>
    address.includes(':') ? `ipv6:[${address}]:${port}` : `ipv4:${address}:${port}`,
  );
  const lines = [
    '??: Failure: (162) Invalid configuration request',
    'additional info from kernel:',
    'unknown connection',
    `Command 'drbdsetup-84 disconnect ${ends.join(' ')}' terminated with exit code 10`,
  ];

  return new CommandError(lines.join('\n'), 10);
}

const HASHES = /^(|md[45]|crc32c?|crct10dif|sha(1|224|256|384|512|3-\d+)|xxhash64|rmd160|wp\d+|blake2b-\d+)(-\w+)?$/;

/** No recording has the words of drbdsetup 8.4, so these are those for an option on the command line. */
export function checkChoices({ options }: Plan): void {
  const [name, value] = invalidChoice(options) ?? [];
  if (name) refuse(`Option --${name}: invalid argument '${value}'`, 20);
}

/** Connects to the peers that it stands alone from. It is a mistake if there is none. */
export function connect(side: Side, plan: Plan, discardsData = false): Result {
  checkChoices(plan);

  const faces = namedSides(side, plan);
  const badHash = (['cram-hmac-alg', 'verify-alg', 'csums-alg', 'data-integrity-alg'] as const).find(
    (name) => !HASHES.test(entryOf(plan.options, name) ?? ''),
  );
  if (badHash) return denied(side.machine, 'connect', side.resource, badHash);
  const alone = faces.filter(({ connection }) => !connection.link);
  if (alone.length > 0) side.resource.options = { ...plan.options };
  return ask(side, 'connect', () =>
    firstOutcome(alone.length > 0 ? alone : faces, (face) =>
      kernel.connect(face, linkOf(face, plan, peerOf(face, plan), discardsData)),
    ),
  );
}

/** Gives a volume the connections that the plan has and it lacks, and tells it who has no disk. */
function enrol(side: Side, plan: Plan): void {
  const { resource } = side;
  for (const { name } of plan.peers.length > 1 ? plan.peers : []) {
    if (sidesPerPeer(side).some(({ connection }) => connection.peerName === name)) continue;
    const connection = { peerName: name, logged: {} };
    connection.logged = statesOf(resource, connection);
    resource.others = [...(resource.others ?? []), connection];
  }
  for (const face of sidesPerPeer(side)) {
    if (peerOf(face, plan)?.isClient) face.connection.isPeerClient = true;
    else delete face.connection.isPeerClient;
  }
  if (isClient(plan.own)) resource.isClient = true;
  else delete resource.isClient;
}

/** Reports the options that the kernel has just been given and that have no effect here. */
export function noticeOptions({ world, machine }: Side, { name, options }: Plan): void {
  noticeSettings(world, machine.name, DRBD_SETTINGS, Object.entries(options), `the DRBD resource ${name}`);
}

/** Brings the kernel into line with the configuration. `isNew`: it is a mistake if it has the disk already. */
export function adjust(world: World, machine: Machine, plan: Plan, isNew = false): Result {
  checkChoices(plan);

  const subject = subjectOf(plan);
  const known = sideFor(world, machine, plan);
  if (!known && deviceNamed(machine, deviceName(subject))) return denied(machine, 'new-minor', subject, 'minorTaken');
  const { volume, peers } = plan;
  const side =
    known ?? kernel.create(world, machine, { ...subject, ...(volume && { volume }), peerName: peers[0]?.name ?? '' });
  const { resource } = side;
  kernel.setOptions(side, plan.options);
  noticeOptions(side, plan);
  enrol(side, plan);
  const moved = sidesPerPeer(side).filter((face) => {
    const { link } = face.connection;
    return link && JSON.stringify(link) !== JSON.stringify(linkOf(face, plan, peerOf(face, plan), link.discardsData));
  });
  const steps = [
    () => moved.length > 0 && ask(side, 'disconnect', () => firstOutcome(moved, (face) => kernel.disconnect(face))),
    () =>
      resource.disk &&
      resource.disk.device !== findDevice(machine, plan.own.disk)?.name &&
      ask(side, 'detach', kernel.detach),
    () => (isNew || !resource.disk) && !resource.isClient && attach(side, plan),
    () => sidesPerPeer(side).some(({ connection }) => !connection.link) && connect(side, plan),
  ];
  for (const step of steps) {
    const result = step();
    if (result) return result;
  }
  return undefined;
}
