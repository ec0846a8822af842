import { notSimulated } from '../../../../kernel/support';
import { byText } from '../../../../storage/lvm/scan';
import { type Column, tableLines } from '../../../kit/table';
import { lvm as style } from '../../../kit/table-styles';
import { renewStaleBackup } from '../backup';
import { SELECT } from '../command';
import { LvmError, type Session } from '../session';
import { sizeText } from '../sizes';
import { eachGroup, eachVolume, physicalRows, READ } from '../targets';
import { type Cell, FIELDS, type Field, findField } from './fields';
import { isRealField } from './real-fields';
import { commonLevel, hiddenVolumesOf, type Level, type Row, rowsOf } from './rows';
import { selection } from './selection';

export type Subject = 'pv' | 'vg' | 'lv';

export const REPORT = [
  '-a, --all  also hidden LVs, and devices that are no PVs',
  '-o, --options=String  the fields; + adds, - takes away, help lists them',
  '-O, --sort=String  the fields to sort by; - reverses',
  SELECT,
  '--units=r|R|h|H|b|B|s|S|k|K|m|M|g|G|t|T|p|P|e|E  capitals count in thousands',
  '--reportformat=basic|json  a table, or JSON',
  '--foreign  also the VGs of other hosts',
  '--shared  also shared VGs, where lvmlockd is not used',
  '--separator=String  between the fields, which then are not aligned',
  '--aligned  aligned in spite of a separator',
  '--binary  0 and 1 for flags',
  '--nameprefixes  as variables for a shell',
  '--unquoted  those without quotes',
  '--noheadings  without the first line',
  '--nosuffix  sizes without their unit',
  '--rows  a line for each field',
];
export const SEGMENTS = '--segments  a line for each segment';

const PV = 'pv_name,vg_name,pv_fmt,pv_attr,pv_size,pv_free';
const USUAL: Readonly<Record<Level, { fields: string; verbose?: string; sort: string }>> = {
  pv: { fields: PV, verbose: `${PV},dev_size,pv_uuid`, sort: 'pv_name' },
  pvseg: { fields: `${PV},pvseg_start,pvseg_size`, sort: 'pv_name' },
  vg: {
    fields: 'name,pv_count,lv_count,snap_count,attr,size,free',
    verbose: 'name,attr,extent_size,pv_count,lv_count,snap_count,size,free,uuid,profile',
    sort: 'name',
  },
  lv: {
    fields:
      'name,vg_name,attr,size,pool_lv,origin,data_percent,metadata_percent,move_pv,mirror_log,copy_percent,convert_lv',
    verbose:
      'name,vg_name,seg_count,attr,size,major,minor,kernel_major,kernel_minor,pool_lv,origin,data_percent,metadata_percent,move_pv,copy_percent,mirror_log,convert_lv,uuid,profile',
    sort: 'vg_name,name',
  },
  seg: { fields: 'name,vg_name,attr,stripes,segtype,seg_size', sort: 'vg_name,name' },
};

export const unitsOf = ({ given, config }: Session): string =>
  given.value('units') ?? /^[rhbskmgtpe]$/i.exec(config.text('global/units'))?.[0] ?? 'r';

const fieldList = () =>
  FIELDS.map(
    ({ name, heading, kind }) =>
      `  ${name.padEnd(22)} - ${heading.trim()} [${typeof kind === 'object' ? 'flag' : kind}]`,
  );

function fieldsNamed(names: string, subject: Subject): Field[] {
  return (names.match(/[^,]+/g) ?? []).flatMap((name) => {
    const all = FIELDS.filter(({ level }) => `${level}_all` === name || (name === 'all' && level === subject));
    const found = all.length > 0 ? all : findField(name, subject);
    if (!found && isRealField(name, subject)) throw new LvmError(notSimulated(`The field ${name}`));
    if (!found) throw new LvmError(...fieldList(), ' ', `Unrecognised field: ${name}`);
    return found;
  });
}

function cellText(lvm: Session, { kind }: Field, cell: Cell): string {
  if (cell === undefined) return '';
  if (typeof cell === 'object') return cell.toSorted().join(',');
  if (typeof kind === 'object') return lvm.given.has('binary') ? `${Number(cell)}` : cell ? kind.word : '';
  if (kind === 'size') return sizeText(Number(cell), unitsOf(lvm), lvm.given.has('nosuffix') ? 'none' : 'short');
  return kind === 'percent' ? Number(cell).toFixed(2) : `${cell}`;
}

function jsonLines(level: Level, fields: readonly Field[], rows: readonly string[][]): string[] {
  const objects = rows.map((cells, row) => {
    const pairs = fields.map(({ name }, at) => `"${name}":${JSON.stringify(cells[at])}`);
    return `${' '.repeat(16)}{${pairs.join(', ')}}${row < rows.length - 1 ? ',' : ''}`;
  });
  return [
    '{',
    '    "report": [',
    '        {',
    `            "${level}": [`,
    ...objects,
    '            ]',
    '        }',
    '    ]',
    '}',
  ];
}

function basicLines({ given }: Session, fields: readonly Field[], cells: readonly string[][]): string[] {
  const between = given.value('separator') ?? ' ';
  const headings = !given.has('noheadings');
  const quote = given.has('unquoted') ? '' : "'";
  const rows = given.has('nameprefixes')
    ? cells.map((row) => fields.map(({ name }, at) => `LVM2_${name.toUpperCase()}=${quote}${row[at]}${quote}`))
    : cells;
  const bare = headings ? [fields.map(({ heading }) => heading.trim()), ...rows] : rows;
  if (given.has('rows')) return fields.map((_, at) => bare.map((row) => row[at]).join(between));
  if ((given.has('separator') || given.has('nameprefixes')) && !given.has('aligned'))
    return bare.map((row) => row.join(between));
  // Headings keep to the left, also above numbers.
  const columns = fields.map(
    ({ heading, kind }, at): Column => ({
      heading: heading.padEnd(Math.max(...rows.map((row) => row[at]?.length ?? 0))),
      align: kind === 'text' || kind === 'list' || kind === 'percent' ? 'left' : 'right',
    }),
  );
  return tableLines({ ...style, start: '', between, headingsCount: true }, columns, rows, { headings });
}

export async function subjectRows(lvm: Session, subject: Subject): Promise<Row[]> {
  if (subject === 'pv') return physicalRows(lvm);
  const rows: Row[] = [];
  if (subject === 'vg')
    await eachGroup(lvm, READ, (group) => {
      renewStaleBackup(lvm, group.vg);
      rows.push({ group });
    });
  else await eachVolume(lvm, { ...READ, exported: false }, (group, lv) => rows.push({ group, lv }));
  return rows;
}

/** A hidden LV sorts by its name without the brackets. */
const sortText = (cell: Cell) => `${cell ?? ''}`.replace(/^\[(?=.*_r(image|meta)_|pvmove)/, '');

export async function report(lvm: Session, subject: Subject): Promise<void> {
  const { given } = lvm;
  if ([given.value('options'), given.value('select')].includes('help')) return lvm.warn(...fieldList());
  const own = given.has('segments') ? commonLevel([subject, 'seg']) : subject;
  const usual = USUAL[own];
  let fields = fieldsNamed((given.has('verbose') && usual.verbose) || usual.fields, subject);
  for (const option of given.values('options')) {
    const named = fieldsNamed(option.replace(/^[+-]/, ''), subject);
    if (option.startsWith('-')) fields = fields.filter((field) => !named.includes(field));
    else fields = option.startsWith('+') ? [...fields, ...named] : named;
  }
  const keys = (given.value('sort') ?? usual.sort)
    .split(',')
    .flatMap((key) =>
      fieldsNamed(key.replace(/^[+-]/, ''), subject).map((field) => ({ field, sign: key.startsWith('-') ? -1 : 1 })),
    );
  const order = (first: Row, second: Row) =>
    keys
      .map(({ field, sign }) => {
        const [a, b] = [field.read(first, lvm), field.read(second, lvm)];
        return sign * (typeof a === 'number' && typeof b === 'number' ? a - b : byText(sortText(a), sortText(b)));
      })
      .find(Boolean) ?? 0;
  const selected = selection(lvm, subject);
  const level = commonLevel([
    own,
    selected.level,
    ...[...fields, ...keys.map(({ field }) => field)].map((field) => field.level),
  ]);
  const rows = (await subjectRows(lvm, subject))
    .flatMap((row) => [row, ...(given.has('all') ? hiddenVolumesOf(row).map((lv) => ({ ...row, lv })) : [])])
    .flatMap((row) => rowsOf(row, level))
    .filter(selected.fits)
    .sort(order);
  const cells = rows.map((row) => fields.map((field) => cellText(lvm, field, field.read(row, lvm))));
  if (given.value('reportformat') === 'json') lvm.print(...jsonLines(own, fields, cells));
  else if (cells.length > 0) lvm.print(...basicLines(lvm, fields, cells));
}
