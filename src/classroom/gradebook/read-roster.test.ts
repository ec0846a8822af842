import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { GradebookError } from './messages';
import { readRoster } from './read-roster';

const read = (file: string | Uint8Array) =>
  readRoster(typeof file === 'string' ? strToU8(file) : file).students.map(({ name, id }) => `${name} ${id}`.trim());

const workbook = zipSync({
  'xl/sharedStrings.xml': strToU8(
    '<sst><si><t>Name</t></si><si><r><t>김</t></r><r><t>민수</t></r><rPh><t>x</t></rPh></si></sst>',
  ),
  'xl/worksheets/sheet1.xml': strToU8('<worksheet/>'),
  'xl/worksheets/sheet2.xml': strToU8(`<worksheet><sheetData>
    <row><c r="B1" t="s"><v>0</v></c><c r="D1" t="str"><v>ID</v></c></row>
    <row><c r="A2"><v>1</v></c><c r="B2" t="s"><v>1</v></c><c r="D2"><v>2.024E3</v></c></row>
    <row><c r="B3" t="inlineStr"><is><t>Jane Doe</t></is></c><c r="D3" t="str"><v>0007</v></c></row></sheetData></worksheet>`),
});

test.each([
  [
    'semicolons below a title',
    "sep=;\r\nStudents;;\r\n\r\n번호;학번;성 명\r\n1;2024;김민수\r\n;;\r\n2;'0007;Jane  Doe\r\n합계;;2",
  ],
  ['an LMS export', 'First name,Surname,"ID number"\n민수,김,2024\nJane,Doe,0007\n'],
  ['UTF-16 with tabs', Buffer.from('\ufeffName\tID\n김민수\t2024\nJane Doe\t0007'.normalize('NFD'), 'utf16le')],
  ['no header', '2024.0,김민수\n0007,Jane Doe'],
  ['a workbook', workbook],
])('reads %s', (_, file) => expect(read(file)).toEqual(['김민수 2024', 'Jane Doe 0007']));

test('a list of names keeps commas, namesakes and Western letters', () => {
  expect(read('Doe, Jane\nKim\nKim\n')).toEqual(['Doe, Jane', 'Kim', 'Kim']);
  expect(read(Buffer.from('Name\nÁlvaro Müller', 'latin1'))).toEqual(['Álvaro Müller']);
});

test.each([
  ['Kim,Sales\nLee,Support', 'Put the heading'],
  ['Name,ID\n"Kim,1\nLee,2', 'never closed'],
  ['Name\n', 'no students'],
  ['%PDF-1.7', 'Save it as CSV'],
])('refuses %j', (file, message) => expect(() => read(file)).toThrow(message));

test('skips totals, but no student who only resembles one', () => {
  expect(read('Company,Name\nAcme,Sum Yi Wong\nTotal Energies,Kim\nTotal students:,2\n,합계 2명')).toEqual([
    'Sum Yi Wong',
    'Kim',
  ]);
});

test('a failed formula or a # in the ID costs no student', () => {
  expect(read('ID,Name\n#N/A,Student A\n#A17,Student B\n#REF!,Student C')).toEqual([
    'Student A',
    'Student B #A17',
    'Student C',
  ]);
});

test('names every row that gives no student, except for headers', () => {
  const text = 'Spring class\nID,Name\n1,Kim\n2,\n3,#N/A\n1,Kim\nID,Name\nTotal,3';
  expect(readRoster(strToU8(text))).toEqual({
    students: [{ name: 'Kim', id: '1', email: '' }],
    skipped: ['Spring class', '2', '3, #N/A', '1, Kim', 'Total, 3'],
  });
});

const sheetOf = (...rows: [name: string, id: string, style: number][]) =>
  strToU8(
    `<worksheet><row><c t="str"><v>Name</v></c><c t="str"><v>ID</v></c></row>${rows
      .map(([name, id, style]) => `<row><c t="str"><v>${name}</v></c><c s="${style}"><v>${id}</v></c></row>`)
      .join('')}</worksheet>`,
  );

test('a workbook’s IDs are read as they are displayed, and the rows of another sheet are named', () => {
  const file = zipSync({
    'xl/styles.xml': strToU8(`<styleSheet>
      <numFmts><numFmt numFmtId="164" formatCode="0000000"/><numFmt numFmtId="165" formatCode="00\\-000"/></numFmts>
      <cellStyleXfs><xf numFmtId="165"/></cellStyleXfs>
      <cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></styleSheet>`),
    'xl/worksheets/sheet1.xml': sheetOf(
      ['Ann', '26003', 1],
      ['Bob', '26004', 0],
      ['Cho', '7005', 2],
      ['Dee', '2026006', 2],
    ),
    'xl/worksheets/sheet2.xml': sheetOf(['Eve', '9', 0]),
  });
  expect(read(file)).toEqual(['Ann 0026003', 'Bob 26004', 'Cho 07-005', 'Dee 2026-006']);
  expect(readRoster(file).skipped).toEqual(['Eve, 9']);
});

test('a roster that reads as Korean and as Western text is refused for that reason', () => {
  expect(() => read(Buffer.from('Name,ID\n\xc3\xd6A,1\n', 'latin1'))).toThrow(new GradebookError('encoding'));
});

test('a NUL character is named as the reason for a refusal', () => {
  expect(() => read(Buffer.from('Name,ID\nJane\0 Doe,1\n'))).toThrow(new GradebookError('controlCharacter'));
});
