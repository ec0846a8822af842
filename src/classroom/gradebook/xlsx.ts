import type { ZipEntry } from '../../lab/format/zip';
import type { Element } from '../../world/xml';
import { parseXml } from '../../xml/parse';
import { walk } from '../../xml/walk';

const COLUMNS_MAX = 256;

/** Some writers give every element a prefix. */
const localName = ({ name }: Element) => name.replace(/^.*:/, '');
const all = (root: Element, name: string) => [...walk(root)].filter((element) => localName(element) === name);

/** Without formulas and phonetic guides. */
function textOf(element: Element): string {
  const name = localName(element);
  if (name === 't' || name === 'v') return element.text ?? (element.attributes['xml:space'] ? ' ' : '');
  return name === 'rPh' ? '' : element.children.map(textOf).join('');
}

/** `C7` is in column 2. */
const columnOf = (reference: string) =>
  [...reference.replace(/\d+/, '')].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** The number format of each cell style, if it is the workbook's own. */
function formatsIn(styles: Element): (string | undefined)[] {
  const codes = new Map(all(styles, 'numFmt').map(({ attributes }) => [attributes.numFmtId, attributes.formatCode]));
  return all(styles, 'cellXfs').flatMap((list) =>
    all(list, 'xf').map(({ attributes }) => codes.get(attributes.numFmtId)),
  );
}

/** A student number may be stored as 2.0240001E7, or as 26003 with a format such as `0000000` or `00\-00000`. */
function numberText(stored: string, format = ''): string {
  const digits = String(Number(stored));
  const pattern = format.replace(/;.*|_.|["\\]/g, '');
  if (!/^\d+$/.test(digits) || !/^[A-Za-z]*0[0-]*$/.test(pattern)) return digits;
  const places = pattern.replace(/[^0]/g, '').length;
  const padded = [...digits.padStart(places, '0')];
  const surplus = padded.splice(0, padded.length - places).join('');
  return pattern.replace(/0/g, (_, at) => (at === pattern.indexOf('0') ? surplus : '') + padded.shift());
}

/** The rows of each sheet of a workbook. Throws XmlError and LabError. */
export function sheetsOf(entries: readonly ZipEntry[]): string[][][] {
  const read = (pattern: RegExp) =>
    entries
      .filter(({ path }) => pattern.test(path))
      .sort((a, b) => a.path.localeCompare(b.path, 'en', { numeric: true }))
      .map((entry) => parseXml(new TextDecoder().decode(entry.read())));
  const strings = read(/^xl\/sharedStrings\.xml$/i).flatMap((root) => all(root, 'si').map(textOf));
  const formats = read(/^xl\/styles\.xml$/i).flatMap(formatsIn);
  const cellsOf = (row: Element) => {
    const cells: string[] = [];
    for (const cell of all(row, 'c')) {
      const { r: reference, t: type = 'n', s: style } = cell.attributes;
      const [column, text] = [reference ? columnOf(reference) : cells.length, textOf(cell)];
      if (column >= COLUMNS_MAX) continue;
      cells[column] =
        text &&
        (type === 's' ? (strings[Number(text)] ?? '') : type === 'n' ? numberText(text, formats[Number(style)]) : text);
    }
    return Array.from(cells, (cell) => cell ?? '');
  };
  return read(/^xl\/worksheets\/[^/]*\.xml$/i).map((sheet) => all(sheet, 'row').map(cellsOf));
}
