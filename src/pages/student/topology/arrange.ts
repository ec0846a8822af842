import type { PublicView } from '../../../engine/view';
import type { MachineView } from '../../../views/cluster-view';
import type { RemoteView } from '../../../views/site-view';
import { groupByPartition, type Partition } from '../../shared/state/cluster';

/** A machine that gets a card, and the column below it. */
export interface Column {
  readonly machine: MachineView;
  /** The cluster that it is configured for; empty if there is none. */
  readonly site: string;
  readonly partition: Partition | null;
  readonly remote: RemoteView | null;
}

/** Adjacent columns of a row, from `from` to `to` inclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** An outline around members of one partition. Machines in between that are in no partition don't interrupt it. */
export interface Frame extends Span {
  readonly partition: Partition;
  /** An earlier frame holds other members of the same partition. */
  readonly isContinued: boolean;
}

export interface Row {
  readonly columns: readonly Column[];
  readonly frames: readonly Frame[];
  readonly sites: readonly (Span & { readonly site: string })[];
}

export interface Arrangement {
  readonly rows: readonly Row[];
  /** The width of a column, the same in all rows. */
  readonly column: number;
  /** Machines outside the clusters that serve them: quorum devices, arbitrators and storage. */
  readonly servers: readonly MachineView[];
  readonly unused: readonly MachineView[];
}

const COLUMN = { min: 86, max: 320 } as const;
const SERVER_ROLES: readonly string[] = ['qnetd', 'arbitrator', 'target'];

const byName = (a: MachineView, b: MachineView) => a.name.localeCompare(b.name, 'en', { numeric: true });

/**
 * Gives every machine its place. Only the configuration and the width decide it, so that no failure, partition or
 * reboot moves a machine.
 */
export function arrange(view: PublicView, width: number): Arrangement {
  const { partitions } = groupByPartition(view);
  const guests = Object.values(view.machines)
    .filter(({ kind }) => kind === 'guest')
    .sort(byName);
  const all = guests.map((machine): Column => {
    const [remote = null] = view.sites.flatMap(({ site, remotes }) =>
      remotes.flatMap((each) => (each.machine === machine.name ? { ...each, site } : [])),
    );
    const member = remote?.state === 'offline' || remote?.state === 'unclean' ? null : (remote?.host ?? machine.name);
    return {
      machine,
      site: remote?.site ?? machine.cluster?.site ?? machine.site ?? '',
      partition: partitions.find(({ members }) => members.some(({ name }) => name === member)) ?? null,
      remote,
    };
  });
  const outside = all.filter(({ site }) => site === '');
  const servers = outside.filter(({ machine }) => machine.roles?.some((role) => SERVER_ROLES.includes(role)));
  const rest = outside.filter((each) => !servers.includes(each));
  const sites = [...new Set(all.map(({ site }) => site).filter(Boolean))];
  // Until something has been built, any machine may be the one that is worked on.
  const isBare = sites.length === 0 && !rest.some(({ machine }) => machine.roles?.includes('drbd'));
  const inUse = rest.filter(
    ({ machine }) => isBare || machine.roles || view.roles.copies.some((copy) => copy.machine === machine.name),
  );
  const remotesLast = (a: Column, b: Column) => Number(a.remote !== null) - Number(b.remote !== null);
  const groups = [...sites.map((name) => all.filter(({ site }) => site === name).sort(remotesLast)), inUse];
  const packed = pack(groups, Math.max(1, Math.floor(width / COLUMN.min)));
  const framed = new Set<Partition>();
  return {
    rows: packed.map((columns) => ({ columns, frames: framesOf(columns, framed), sites: sitesOf(columns) })),
    column: Math.floor(Math.min(COLUMN.max, width / Math.max(1, ...packed.map(({ length }) => length)))),
    servers: servers.map(({ machine }) => machine),
    unused: rest.filter((each) => !inUse.includes(each)).map(({ machine }) => machine),
  };
}

/** Puts whole groups side by side while they fit, and divides a longer one into rows of similar length. */
function pack(groups: readonly (readonly Column[])[], perRow: number): Column[][] {
  const rows: Column[][] = [];
  for (const group of groups) {
    const last = rows.at(-1);
    if (last && last.length + group.length <= perRow) {
      last.push(...group);
      continue;
    }
    const length = Math.ceil(group.length / Math.ceil(group.length / perRow));
    for (let from = 0; from < group.length; from += length) rows.push(group.slice(from, from + length));
  }
  return rows;
}

function framesOf(columns: readonly Column[], framed: Set<Partition>): Frame[] {
  const frames: Frame[] = [];
  for (const [at, { partition }] of columns.entries()) {
    if (!partition) continue;
    const last = frames.at(-1);
    if (last?.partition === partition) frames[frames.length - 1] = { ...last, to: at };
    else frames.push({ partition, from: at, to: at, isContinued: framed.has(partition) });
    framed.add(partition);
  }
  return frames;
}

function sitesOf(columns: readonly Column[]): Row['sites'] {
  return [...new Set(columns.map(({ site }) => site))].map((site) => ({
    site,
    from: columns.findIndex((each) => each.site === site),
    to: columns.findLastIndex((each) => each.site === site),
  }));
}

/** The index of a machine's column, or -1 if it has none in this row. */
export const columnOf = ({ columns }: Row, name: string | null): number =>
  columns.findIndex(({ machine }) => machine.name === name);

/** The style that places an element of a row's grid over these columns. */
export const over = ({ from, to }: Span) => ({ gridColumn: `${from + 1} / ${to + 2}` });
