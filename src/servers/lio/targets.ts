import { plain } from '../../kernel/plain';
import { randomHex } from '../../kernel/random';
import type { Acl, Lun, MappedLun, Portal, PortalGroup, Target } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { bind, closeSessions, samePortal, unbind } from './sockets';
import { discard, firstFree, LioError, openLio } from './state';

// What configfs lets be made below a target. All functions change drafts, and throw LioError before they change anything.

const MAX_NUMBER = 65535;

const exists = (what: string) => new LioError(`This ${what} already exists in configFS`);
const isNumber = (number: number) => Number.isInteger(number) && number >= 0 && number <= MAX_NUMBER;

/** A name of a target or an initiator as the target keeps it. Of an IQN little is checked: month 13 will do. */
export function normalWwn(typed: string): string {
  const wwn = typed.toLowerCase();
  if (/^iqn\.\d{4}-[01]\d\.[^\s_/]*\.[^\s_/]*$/.test(wwn)) return wwn;
  const digits = wwn.replace(/^(naa\.|eui\.|0x)|[-:]/g, '');
  if (!/^[0-9a-f]{16}$/.test(digits)) throw new LioError('WWN not valid as: iqn, naa, eui');
  return `${/^[125]/.test(digits) && !wwn.startsWith('eui') ? 'naa' : 'eui'}.${digits}`;
}

export function createTarget(machine: Machine, name: string): Target {
  const target = { wwn: normalWwn(name), groups: [] };
  const { targets } = openLio(machine);
  if (targets.some(({ wwn }) => wwn === target.wwn)) throw exists('Target');
  targets.unshift(target);
  return target;
}

export function deleteTarget(machine: Machine, target: Target): void {
  for (const group of [...target.groups]) deleteGroup(machine, target, group);
  discard(openLio(machine).targets, ({ wwn }) => wwn === target.wwn);
}

export function createGroup({ groups }: Target, wanted?: number): PortalGroup {
  const tags = groups.map(({ tag }) => tag);
  const tag = wanted ?? firstFree(tags, 1);
  if (!isNumber(tag)) throw new LioError('The TPG Tag must be >=0');
  if (tags.includes(tag)) throw exists('TPG');
  const group = {
    tag,
    enabled: false,
    attributes: {},
    parameters: {},
    auth: {},
    portals: [],
    luns: [],
    acls: [],
    sessions: [],
    lastSid: 0,
  };
  groups.unshift(group);
  return group;
}

export function deleteGroup(machine: Machine, target: Target, group: PortalGroup): void {
  closeSessions(machine, group);
  for (const portal of [...group.portals]) deletePortal(machine, group, portal);
  discard(target.groups, ({ tag }) => tag === group.tag);
}

export function createPortal(world: World, machine: Machine, target: Target, group: PortalGroup, portal: Portal): void {
  const has = ({ portals }: PortalGroup) => portals.some((each) => samePortal(each, portal));
  if (has(group)) throw exists('NetworkPortal');
  if (target.groups.some(has) || !bind(world, machine, portal))
    throw new LioError('Could not create NetworkPortal in configFS');
  group.portals.unshift({ ...portal });
}

/** Those who have come in by it stay. Gives whether it was there. */
export function deletePortal(machine: Machine, group: PortalGroup, portal: Portal): boolean {
  if (!discard(group.portals, (each) => samePortal(each, portal))) return false;
  unbind(machine, portal);
  return true;
}

/** The numbers that are in use among LUNs. */
export const indexes = (luns: readonly { index: number }[]): number[] => plain(luns).map(({ index }) => index);

export function createLun(
  world: World,
  { luns }: PortalGroup,
  backstore: string,
  index = firstFree(indexes(luns)),
): Lun {
  if (!isNumber(index)) throw new LioError(`LUN must be 0 to ${MAX_NUMBER}`);
  if (indexes(luns).includes(index)) throw exists('LUN');
  const lun = { index, backstore, alias: randomHex(world, 10) };
  luns.unshift(lun);
  return lun;
}

/** Gives whether it was there. */
export function deleteLun(group: PortalGroup, index: number): boolean {
  for (const acl of group.acls) discard(acl.luns, ({ lun }) => lun === index);
  return discard(group.luns, (lun) => lun.index === index);
}

export function createAcl({ acls }: PortalGroup, name: string): Acl {
  const acl = { wwn: normalWwn(name), attributes: {}, auth: {}, luns: [] };
  if (acls.some(({ wwn }) => wwn === acl.wwn)) throw exists('NodeACL');
  acls.unshift(acl);
  return acl;
}

/** Its initiator is thrown out. Gives whether it was there. */
export function deleteAcl(machine: Machine, group: PortalGroup, name: string): boolean {
  if (!discard(group.acls, ({ wwn }) => wwn === name)) return false;
  closeSessions(machine, group, ({ initiator }) => initiator === name);
  return true;
}

export function mapLun(world: World, acl: Acl, index: number, lun: number, readOnly = false): MappedLun {
  if (!isNumber(index)) throw new LioError('Could not create MappedLUN in configFS');
  if (indexes(acl.luns).includes(index)) throw exists('MappedLUN');
  const mapped: MappedLun = { index, lun, alias: randomHex(world, 10), ...(readOnly && { readOnly }) };
  // Shifting a draft's items would make a draft of each.
  acl.luns = [mapped, ...plain(acl.luns)];
  return mapped;
}
