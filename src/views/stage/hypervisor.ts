/** The hypervisor subject: the host, and a column for each guest with what it is plugged into. */

import { entryOf } from '../../kernel/records';
import { hypervisorOf } from '../../machine/domain';
import { enablementOf } from '../../machine/enablement';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { byName } from '../by-name';
import { bootRows } from './boot-rows';
import { type DiagramContext, sizeText } from './context';
import { cellsOf, type Diagram, type DiagramRow, type Mark, marks } from './diagram';
import { imageRows } from './image-rows';
import type { DiagramMessages } from './messages';
import { networkRows } from './network-rows';

const SNAPSHOTS_MAX = 2;

export function hypervisorDiagram(world: World, t: DiagramMessages): Diagram {
  const host = hypervisorOf(world);
  if (!host) return { servers: [], columns: [], rows: [], summary: t.hypervisor.noHost };

  const machines = Object.values(world.machines)
    .filter(({ kind }) => kind === 'guest')
    .sort(byName);
  const context = { world, machines, t };
  const running = machines.filter(({ power }) => power === 'running' || power === 'booting' || power === 'stopping');
  const active = Object.values(world.networks).filter((network) => network.active);
  const rows = [
    domainRow(context),
    ...bootRows(context),
    ...networkRows(context, host),
    ...imageRows(context, host),
    snapshotRow(context),
  ];
  return {
    servers: cellsOf([host], () => [{ id: 'daemon', code: 'libvirtd', ...daemonState(host, t.hypervisor) }]),
    columns: machines.map(({ name }) => name),
    rows: rows.filter(({ name, cells }) => name !== undefined || cells.length > 0),
    summary: t.hypervisor.summary(running.length, machines.length, active.length),
    hint: machines.length === 0 ? t.hypervisor.hint : undefined,
  };
}

function daemonState(host: Machine, t: DiagramMessages['hypervisor']): Omit<Mark, 'id'> {
  const isActive = (unit: string) => entryOf(host.units, unit)?.active === 'active';
  if (isActive('libvirtd.service')) return { tone: 'good', text: t.running };
  if (isActive('libvirtd.socket')) return { tone: 'plain', text: t.onDemand };
  return enablementOf(host, 'libvirtd.service') === 'not-found'
    ? { tone: 'absent', text: t.notInstalled }
    : { tone: 'warn', text: t.notRunning };
}

function domainRow({ machines, t: { hypervisor: t } }: DiagramContext): DiagramRow {
  const cells = cellsOf(machines, ({ cpus, memoryMib, autostart, domain }) => [
    { id: 'size', tone: 'plain', text: `${cpus} vCPU · ${sizeText(memoryMib * 2 ** 20)}` },
    domain?.config === null
      ? { id: 'start', tone: 'warn', text: t.transient }
      : { id: 'start', tone: autostart ? 'plain' : 'absent', text: autostart ? t.autostart : t.noAutostart },
  ]);
  return { id: 'domains', kind: 'domain', depth: 0, label: t.domain, notes: [], cells };
}

function snapshotRow({ machines, t: { hypervisor: t } }: DiagramContext): DiagramRow {
  const cells = cellsOf(machines, ({ snapshots }) => {
    const shown = snapshots.filter(({ current }, at) => current || at >= snapshots.length - SNAPSHOTS_MAX);
    const others = snapshots.length - shown.length;
    return marks(
      ...shown.map(
        ({ name, current }): Mark => ({
          id: `snapshot ${name}`,
          tone: 'plain',
          code: name,
          text: current ? t.current : undefined,
        }),
      ),
      others > 0 && { id: 'more', tone: 'absent', text: t.more(others) },
    );
  });
  return { id: 'snapshots', kind: 'snapshot', depth: 0, label: t.snapshots, notes: [], cells };
}
