/** The storage subject: the targets, then each disk with what lies on it, then the NFS mounts. */

import { targetFacts } from '../../analysis/facts/san';
import { unitFacts } from '../../analysis/facts/units';
import { sessionsOf } from '../../servers/iscsid/state';
import { lioOf } from '../../servers/lio/state';
import { mountTable } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { byName } from '../by-name';
import { sharedDisksOf } from '../disks';
import { bootRows } from './boot-rows';
import type { DiagramContext } from './context';
import { cellsOf, type Diagram, type DiagramRow, type Mark, marks } from './diagram';
import { localDiskRows, sharedDiskRows } from './disk-rows';
import { iscsiRows } from './iscsi-rows';
import type { DiagramMessages } from './messages';

const isServer = (machine: Machine) => lioOf(machine).backstores.length + lioOf(machine).targets.length > 0;

const nfsMounts = (machine: Machine) =>
  machine.mounts ? mountTable(machine).filter(({ type }) => type === 'nfs' || type === 'nfs4') : [];

export function storageDiagram(world: World, t: DiagramMessages): Diagram {
  const all = Object.values(world.machines).sort(byName);
  const machines = all.filter((each) => each.kind === 'guest' || each.iscsi || nfsMounts(each).length > 0);
  const context = { world, machines, t };

  const created = all.flatMap((server) => lioOf(server).backstores.toReversed()).map(({ serial }) => serial);
  const shared = sharedDisksOf(world).sort((a, b) => created.indexOf(a.id) - created.indexOf(b.id));
  const disks = [...shared.map((disk) => sharedDiskRows(context, disk)), ...localDiskRows(context, shared)];
  const isInUse = disks.some((rows) => rows.length > 1);
  const rows = [
    ...bootRows(context),
    ...iscsiRows(context).map((row) => ({ ...row, isMinor: isInUse && (row.kind === 'portal' || row.kind === 'acl') })),
    ...disks.flatMap((own) => own.map((row) => ({ ...row, isMinor: isInUse && own.length === 1 }))),
    ...shareRows(context),
  ];

  const sessions = all.flatMap(sessionsOf).filter(({ state }) => state === 'LOGGED_IN');
  return {
    servers: cellsOf(all.filter(isServer), (server) => serverMarks(server, t.iscsi)),
    columns: machines.map(({ name }) => name),
    rows,
    summary: t.storage.summary(created.length, sessions.length),
    hint: rows.length === 0 ? t.storage.hint : undefined,
  };
}

function serverMarks(server: Machine, t: DiagramMessages['iscsi']): Mark[] {
  const isEnabled = ['target', 'rtslib-fb-targetctl'].some((unit) => unitFacts(server, unit).enabled);
  // On a cluster node the target may be a resource, which is neither saved nor started at boot.
  const tone = server.pacemaker ? 'absent' : 'warn';
  return marks(
    { id: 'role', tone: 'plain', text: t.server },
    !targetFacts(server).saved && { id: 'saved', tone, text: t.unsaved, isDiagnostic: true },
    !isEnabled && { id: 'enabled', tone, code: 'target.service', text: t.notEnabled, isDiagnostic: true },
  );
}

function shareRows({ machines }: DiagramContext): DiagramRow[] {
  const sources = new Set(machines.flatMap(nfsMounts).map(({ source }) => source));
  return [...sources].map((name) => ({
    id: `nfs ${name}`,
    kind: 'share',
    isApart: true,
    depth: 0,
    label: 'NFS',
    name,
    notes: [],
    cells: cellsOf(machines, (machine) =>
      nfsMounts(machine)
        .filter(({ source }) => source === name)
        .map(({ target }) => ({ id: target, tone: 'plain', code: target })),
    ),
  }));
}
