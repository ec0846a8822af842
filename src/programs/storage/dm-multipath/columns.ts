/** The tables of `multipathd show`, whose columns are named by wildcards such as `%d`. */
import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { formatSize, gnuBinary } from '../../kit/size';
import { wwidOf } from './config';
import { type MapDevice, mapsOf, pathsOf } from './maps';
import { deviceState, pathState } from './topology';

type Columns<Row> = Readonly<Record<string, readonly [heading: string, value: (row: Row) => string | number]>>;

export function pathRows({ world, machine }: Process) {
  return pathsOf(machine).map((device) => {
    const place = { world, machine, device };
    const map = mapsOf(machine).find(({ below }) => below.includes(device.name));
    const row = { device, map, ...pathState(place), state: deviceState(place) };
    if (!map) return { ...row, mapper: 'undef', checker: 'undef' };
    return map.backing.suspended?.includes(device.name) ? { ...row, mapper: 'failed' } : row;
  });
}

const PATH_COLUMNS: Columns<ReturnType<typeof pathRows>[number]> = {
  w: ['uuid', ({ device }) => wwidOf(device)],
  i: ['hcil', ({ device }) => device.drive?.address ?? ''],
  d: ['dev', ({ device }) => device.name],
  D: ['dev_t', ({ device }) => `${device.major}:${device.minor}`],
  t: ['dm_st', ({ mapper }) => mapper],
  T: ['chk_st', ({ checker }) => checker],
  o: ['dev_st', ({ state }) => state],
  p: ['pri', ({ priority }) => priority],
  S: ['size', ({ device }) => formatSize(device.size, gnuBinary)],
  m: ['multipath', ({ map }) => map?.mapping ?? '[orphan]'],
};

function queueing({ backing: { patience, queueingDisabled } }: MapDevice): string {
  if (queueingDisabled || patience === 0) return 'off';
  return patience === null ? 'on' : `${patience / 1000} sec`;
}

const MAP_COLUMNS: Columns<MapDevice> = {
  n: ['name', ({ mapping = '' }) => mapping],
  w: ['uuid', ({ backing }) => backing.wwid],
  d: ['sysfs', ({ name }) => name],
  F: ['failback', () => '-'],
  Q: ['queueing', queueing],
  N: ['paths', ({ below, backing }) => below.length - backing.failed.length],
  r: ['write_prot', ({ readOnly }) => (readOnly ? 'ro' : 'rw')],
  t: ['dm-st', () => 'active'],
  S: ['size', ({ size }) => formatSize(size, gnuBinary)],
};

/** A raw table has neither headings nor padding. */
function formatted<Row>(columns: Columns<Row>, rows: readonly Row[], format: string, isRaw: boolean): string {
  const line = (row?: Row) =>
    format.replace(/%(.)/g, (wildcard, letter: string) => {
      const [heading, value] =
        entryOf(columns, letter) ?? refuse(`multipathd: ${notSimulated(`the wildcard ${wildcard}`)}`);
      const width = isRaw ? 0 : Math.max(heading.length, ...rows.map((each) => `${value(each)}`.length));
      return `${row ? value(row) : heading}`.padEnd(width);
    });
  return [...(isRaw ? [] : [line()]), ...rows.map(line)].map((text) => `${text}\n`).join('');
}

export const pathTable = (process: Process, format: string, isRaw = false): string =>
  formatted(PATH_COLUMNS, pathRows(process), format, isRaw);

export const mapTable = ({ machine }: Process, format: string, isRaw = false): string =>
  formatted(MAP_COLUMNS, mapsOf(machine), format, isRaw);
