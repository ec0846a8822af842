/** An array's ACLs, as doors in its upper edge, and its targets' names. */
import type { PublicView } from '../../../../../engine/view';
import type { StackLayer, TargetView } from '../../../../../views/storage/storage-view';
import { type Box, rightOf, sum } from '../../layout/geometry';
import { partId } from '../facts/ids';
import type { PlacedArray } from './arrays';
import { shortIqn, widthFor } from './label-room';
import { boxAround, type Part } from './parts';
import { placeRow } from './stacks';

const DOOR = { height: 24, low: 19, padding: 10 } as const;
/** What a door says where it has no room for its initiator's name. */
const UNNAMED = 'ACL';
const UNNAMED_WIDTH = widthFor('door', UNNAMED) + 2;
const GAP = 4;
const SPARES_MAX = 3;

interface Acl {
  readonly id: string;
  readonly name: string;
  readonly machines: readonly string[];
}

const aclsOf = (targets: readonly TargetView[]): Acl[] =>
  targets.flatMap((target) => target.acls.map((acl) => ({ ...acl, id: partId.door(target, acl.name) })));

/** A challenge withholds whom an ACL fits, so there none is drawn as fitting nobody. */
const isSpare = ({ policy }: PublicView, { machines }: Acl): boolean => policy.showsDiagnosis && machines.length === 0;

/** Each node's ACL. One that fits nobody stands at a node that has none, by preference the one that it is named after. */
function doorsFor(nodes: readonly string[], acls: readonly Acl[], server: string): Map<string, Acl> {
  const doors = new Map<string, Acl>();
  const assign = (fits: (acl: Acl, node: string) => boolean) => {
    for (const node of nodes.filter((each) => !doors.has(each))) {
      const acl = acls.find((each) => fits(each, node));
      if (acl) doors.set(node, acl);
    }
  };
  const isFree = (acl: Acl) => acl.machines.length === 0 && ![...doors.values()].includes(acl);
  const isNamedAfter = ({ name }: Acl, machine: string) => shortIqn(name).includes(machine.toLowerCase());

  assign(({ machines }, node) => machines.includes(node));
  assign((acl, node) => isFree(acl) && isNamedAfter(acl, node));
  assign((acl) => isFree(acl) && !isNamedAfter(acl, server));
  return doors;
}

/** A network's cable carries every node's session, so one door on it stands for all the ACLs. */
function doorsBehindSwitches(targets: readonly TargetView[], cables: readonly number[], top: number): Part[] {
  const target = targets.find(({ acls }) => acls.length > 0);
  if (!target) return [];

  const door = { kind: 'door', id: partId.target(target), label: UNNAMED, isSpare: false } as const;
  return cables.map((x) => ({ ...door, box: boxAround([x, top + DOOR.low / 2 + 1], UNNAMED_WIDTH, DOOR.low) }));
}

/** A door has its name whole, or else says what it is. Among many nodes it has room for neither. */
function signOf(name: string, room: number): { label: string; width: number } {
  const label = [name, UNNAMED].find((each) => widthFor('door', each) <= room) ?? '';
  return { label, width: Math.min(room, label === UNNAMED ? UNNAMED_WIDTH : widthFor('door', name) + DOOR.padding) };
}

/** Once a disk has contents, the doors are no longer the subject, and lose their names. */
export function placeDoors(view: PublicView, { key, box, entries, targets, main }: PlacedArray): Part[] {
  if (entries.networks.size > 0) return doorsBehindSwitches(targets, [...entries.networks.values()], box.top);

  const xs = [...entries.machines.values()];
  const room = Math.min(box.width, ...xs.slice(1).map((x, at) => x - (xs[at] ?? 0))) - GAP;

  return [...doorsFor([...entries.machines.keys()], aclsOf(targets), key)].map(([node, acl]) => {
    const { label, width } = signOf(main ? UNNAMED : shortIqn(acl.name), room);
    const door = boxAround([entries.machines.get(node) ?? 0, box.top], width, main ? DOOR.low : DOOR.height);
    return { kind: 'door', id: acl.id, label, isSpare: isSpare(view, acl), box: door };
  });
}

/** A line below the disks: the targets, the ACLs that no node has, and the server's own devices for its disks. */
export function placeFooter(view: PublicView, array: PlacedArray, devices: readonly StackLayer[], line: Box): Part[] {
  const { key, targets, entries, main } = array;
  const drawn = [...doorsFor([...entries.machines.keys()], aclsOf(targets), key).values()].map(({ id }) => id);
  const others = main ? [] : aclsOf(targets).filter(({ id }) => !drawn.includes(id));

  const stackWidth = Math.min(line.width / 2, sum(devices.map(({ name }) => widthFor('layer', name) + 12)));
  const stack = placeRow(devices, { ...line, left: rightOf(line) - stackWidth, width: stackWidth });

  const share = (line.width - stackWidth) / targets.length;
  const names = (main ? [] : targets).flatMap((target, at, all): Part[] => {
    const widths = all.map(({ name }) => Math.min(share - GAP, widthFor('target', shortIqn(name)) + 12));
    const box = { ...line, left: line.left + sum(widths.slice(0, at)) + at * GAP, width: widths[at] ?? 0 };
    return box.width > 0 ? [{ kind: 'target', id: partId.target(target), target, box }] : [];
  });

  const start = Math.max(line.left, ...names.map(({ box }) => rightOf(box) + GAP));
  const room = rightOf(line) - stackWidth - start;
  const spares = others.slice(0, Math.min(SPARES_MAX, Math.max(0, Math.floor(room / (UNNAMED_WIDTH + GAP)))));
  const doors = spares.map((acl, at): Part => {
    const pitch = room / spares.length;
    const { label, width } = signOf(shortIqn(acl.name), pitch - GAP);
    const box = { ...line, left: start + (at + 1) * pitch - GAP - width, width };
    return { kind: 'door', id: acl.id, label, isSpare: isSpare(view, acl), box };
  });

  return [...names, ...doors, ...stack];
}
