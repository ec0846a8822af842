/** An array's ACLs, as doors in its upper edge, and its targets' names. */
import type { PublicView } from '../../../../../engine/view';
import { textWidth } from '../../../../../text/width';
import type { StackLayer, TargetView } from '../../../../../views/storage/storage-view';
import { type Box, middleOf, rightOf } from '../../layout/geometry';
import { partId } from '../facts/ids';
import type { PlacedArray } from './arrays';
import { boxAround, type Part } from './parts';
import { placeRow } from './stacks';

const DOOR = { height: 24, small: { width: 22, height: 11 } } as const;
const LABELLED_FROM = 56;
const GAP = 4;
const SPARES_MAX = 3;

/** What tells apart the names of one organization. */
export const shortIqn = (name: string): string => name.slice(name.lastIndexOf(':') + 1) || name;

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

  const { width, height } = DOOR.small;
  const door = { kind: 'door', id: partId.target(target), label: '', isSpare: false } as const;
  return cables.map((x) => ({ ...door, box: boxAround([x, top + height / 2 + 1], width, height) }));
}

/** Once a disk has contents, the doors are no longer the subject, and lose their names. */
export function placeDoors(view: PublicView, { key, box, entries, targets, main }: PlacedArray): Part[] {
  if (entries.networks.size > 0) return doorsBehindSwitches(targets, [...entries.networks.values()], box.top);

  const xs = [...entries.machines.values()];
  const room = Math.min(box.width, ...xs.slice(1).map((x, at) => x - (xs[at] ?? 0))) - GAP;
  const isLabelled = !main && room >= LABELLED_FROM;

  return [...doorsFor([...entries.machines.keys()], aclsOf(targets), key)].map(([node, acl]) => {
    const label = isLabelled ? shortIqn(acl.name) : '';
    const width = Math.min(room, isLabelled ? textWidth(label, 14) + 18 : DOOR.small.width);
    const door = boxAround(
      [entries.machines.get(node) ?? 0, box.top],
      width,
      isLabelled ? DOOR.height : DOOR.small.height,
    );
    return { kind: 'door', id: acl.id, label, isSpare: isSpare(view, acl), box: door };
  });
}

/** A line below the disks: the targets, the ACLs that no node has, and the server's own devices for its disks. */
export function placeFooter(view: PublicView, array: PlacedArray, devices: readonly StackLayer[], line: Box): Part[] {
  const { key, targets, entries, main } = array;
  const drawn = [...doorsFor([...entries.machines.keys()], aclsOf(targets), key).values()].map(({ id }) => id);
  const others = main ? [] : aclsOf(targets).filter(({ id }) => !drawn.includes(id));

  const stackWidth = Math.min(line.width / 2, devices.length * (main ? 70 : 42));
  const stack = placeRow(devices, { ...line, left: rightOf(line) - stackWidth, width: stackWidth });

  const pitch = DOOR.small.width + GAP;
  const doors = others.slice(0, Math.min(SPARES_MAX, Math.floor(line.width / 5 / pitch))).map((acl, at): Part => {
    const x = rightOf(line) - stackWidth - (at + 0.5) * pitch;
    const box = boxAround([x, middleOf(line)], DOOR.small.width, line.height);
    return { kind: 'door', id: acl.id, label: '', isSpare: isSpare(view, acl), box };
  });

  const share = (line.width - stackWidth - doors.length * pitch) / targets.length;
  const names = (main ? [] : targets).map((target, at): Part => {
    const width = Math.min(share - Math.min(GAP, share / 2), textWidth(shortIqn(target.name), 14) + 36);
    return { kind: 'target', id: partId.target(target), target, box: { ...line, left: line.left + at * share, width } };
  });

  return [...names, ...doors, ...stack];
}
