import { tracePassed, traceRefused } from '../../kernel/trace';
import { kernelLog } from '../../machine/log';
import type { Backstore, Lio, MappedLun, Path, Portal, PortalGroup, Settings, TargetSession } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isOn } from './settings';
import { closeSessions, establish, isWildcard, portalText } from './sockets';
import { groupAt, lioOf, openLio } from './state';

/** An initiator's CHAP secrets, under the names that the target has for them; undefined: it offers no CHAP. */
export type Secrets = Readonly<Settings> | undefined;

/**
 * Why a login fails. In the last two cases it is the initiator that refuses: the target has `skipped` the CHAP that the
 * initiator insists on, or is `unproven` because its answer in mutual CHAP was wrong.
 */
export type Rejection = 'not-found' | 'unavailable' | 'authorization' | 'authentication' | 'skipped' | 'unproven';

/** A target as discovery names it. */
export interface Offer {
  readonly target: string;
  readonly tag: number;
  readonly portal: Portal;
}

const aclOf = (group: PortalGroup, initiator: string) => group.acls.find(({ wwn }) => wwn === initiator.toLowerCase());

function complain(world: World, machine: Machine, reason: string): void {
  for (const line of [...reason.split('\n'), 'iSCSI Login negotiation failed.'])
    kernelLog(world, machine.name, line, 3);
}

/** What the kernel has against an initiator's secrets. */
function chapProblem(auth: Settings, secrets: Secrets): string | undefined {
  const failed = 'Security negotiation failed.';
  if (!secrets)
    return 'Initiator is requesting CSG: 1, has not been successfully authenticated, and the Target is enforcing iSCSI Authentication, login failed.';
  if (!auth.userid || !auth.password) return `CHAP user or password not set for Initiator ACL\n${failed}`;
  if (auth.userid !== secrets.userid) return `CHAP_N values do not match!\n${failed}`;
  return auth.password === secrets.password ? undefined : failed;
}

const traceChap = ({ name }: Machine, initiator: string, secrets: Secrets) =>
  traceRefused(secrets ? 'password.chap' : 'password.chap-missing', name, initiator, secrets?.userid);

/** Whether an initiator that asks for mutual CHAP gets another answer than it expects, or one that its own secret gives. */
function failsMutualChap(auth: Settings, secrets: Secrets): boolean {
  if (!secrets?.mutual_password) return false;
  if (secrets.mutual_password === secrets.password) return true;
  return auth.mutual_userid !== secrets.mutual_userid || auth.mutual_password !== secrets.mutual_password;
}

/** A newer target doesn't answer CHAP that it doesn't require, and the initiator then gives up. */
export const skipsUnwantedChap = ({ kernel }: Machine): boolean => Number.parseInt(kernel, 10) >= 6;

/** The answer to SendTargets at an address; undefined: the initiator may not ask. */
export function sendTargets(
  world: World,
  machine: Machine,
  address: string,
  initiator: string,
  secrets: Secrets,
): Offer[] | undefined {
  const { targets, discovery } = lioOf(machine);
  const problem = discovery.enable === '1' && chapProblem(discovery, secrets);
  if (problem) {
    traceChap(machine, initiator, secrets);
    complain(world, machine, problem);
    return undefined;
  }
  if (discovery.enable === '1' && failsMutualChap(discovery, secrets)) {
    traceRefused('password.chap-mutual', machine.name, initiator);
    return undefined;
  }
  const isTold = (group: PortalGroup) =>
    (group.enabled || !isOn(group, 'tpg_enabled_sendtargets')) &&
    (isOn(group, 'demo_mode_discovery') || isOn(group, 'generate_node_acls') || aclOf(group, initiator));
  const offers = (target: string, { tag, portals }: PortalGroup) =>
    portals.map((portal) => ({ target, tag, portal: isWildcard(portal) ? { ...portal, address } : portal }));
  return targets.flatMap(({ wwn, groups }) => groups.filter(isTold).flatMap((group) => offers(wwn, group))).reverse();
}

/** Lets an initiator in, and gives the portal group that it has come to. */
export function admit(
  world: World,
  machine: Machine,
  name: string,
  session: Omit<TargetSession, 'sid'>,
  secrets: Secrets,
): PortalGroup | Rejection {
  const reject = (rejection: Rejection, reason: string) => {
    complain(world, machine, reason);
    return rejection;
  };
  const { wire, isid } = session;
  const initiator = session.initiator.toLowerCase();
  const target = openLio(machine).targets.find(({ wwn }) => wwn === name);
  if (!target) {
    traceRefused('target.unknown', machine.name, name);
    return reject('not-found', `Unable to locate Target IQN: ${name} in Storage Node`);
  }
  const isEntrance = (portal: Portal) =>
    portal.port === wire.to.port && (isWildcard(portal) || portal.address === wire.to.address);
  const group = target.groups.find(({ enabled, portals }) => enabled && portals.some(isEntrance));
  if (!group) {
    traceRefused('target.portal', machine.name, name, portalText(wire.to));
    return reject('unavailable', `Unable to locate Target Portal Group on ${name}`);
  }
  tracePassed('target', machine.name);

  const acl = aclOf(group, initiator);
  if (!acl && !isOn(group, 'generate_node_acls')) {
    traceRefused('acl.missing', machine.name, initiator, name);
    return reject(
      'authorization',
      `iSCSI Initiator Node: ${initiator} is not authorized to access iSCSI target portal group: ${group.tag}.`,
    );
  }
  tracePassed('acl', machine.name);

  if ((acl?.attributes.authentication ?? group.attributes.authentication) === '1') {
    const { auth } = acl ?? group;
    const problem = chapProblem(auth, secrets);
    if (problem) {
      traceChap(machine, initiator, secrets);
      return reject('authentication', problem);
    }
    if (failsMutualChap(auth, secrets)) {
      traceRefused('password.chap-mutual', machine.name, initiator);
      return 'unproven';
    }
    tracePassed('password', machine.name);
  } else if (secrets && skipsUnwantedChap(machine)) {
    traceRefused('password.chap-unwanted', machine.name, initiator);
    return 'skipped';
  }

  // Session reinstatement: who comes with the same name and ISID is taken for the same initiator, back after a failure.
  closeSessions(machine, group, (old) => old.initiator === initiator && old.isid === isid);
  group.sessions.push({ ...session, initiator, sid: ++group.lastSid });
  establish(machine, wire.to, wire.from);
  return group;
}

/** The LUNs that an initiator is shown: those of its ACL, or without one all. */
export function reportLuns(group: PortalGroup, initiator: string): readonly MappedLun[] {
  const readOnly = isOn(group, 'demo_mode_write_protect');
  return (
    aclOf(group, initiator)?.luns ??
    group.luns.map(({ index, alias }) => ({ index, alias, lun: index, ...(readOnly && { readOnly }) }))
  );
}

/** What stands behind an initiator's LUN now. */
export function logicalUnit(
  lio: Lio,
  path: Path,
  number: number,
): { backstore: Backstore; readOnly: boolean } | undefined {
  const group = groupAt(lio, path);
  const mapped = group && reportLuns(group, path.initiator).find(({ index }) => index === number);
  const lun = group?.luns.find(({ index }) => index === mapped?.lun);
  const backstore = lio.backstores.find(({ id }) => id === lun?.backstore);
  return backstore && { backstore, readOnly: !!(mapped?.readOnly || backstore.readOnly) };
}
