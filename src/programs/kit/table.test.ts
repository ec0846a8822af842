import { describe, expect, test } from 'vitest';
import { type Column, table, tableLines } from './table';
import { lvm, mysql, nmcli, parted, plain, utilLinux, virsh } from './table-styles';
import { displayWidth } from './width';

/** What the real tools print, blanks at the ends of lines included. */
describe('styles', () => {
  test('virsh list', () => {
    const rows = [
      ['1', 'test', 'running'],
      ['-', 'node1', 'shut off'],
    ];
    expect(table(virsh, ['Id', 'Name', 'State'], rows)).toBe(
      ' Id   Name    State\n------------------------\n 1    test    running\n -    node1   shut off\n',
    );
  });

  test('systemctl list-unit-files ignores the width of hidden headings, column counts it', () => {
    const columns = ['UNIT FILE', 'STATE', 'PRESET'];
    const rows = [['a.path', 'static', '-']];
    expect(table(plain, columns, rows)).toBe('UNIT FILE STATE  PRESET\na.path    static -\n');
    expect(table(plain, columns, rows, { headings: false })).toBe('a.path static -\n');
    expect(table(utilLinux, ['XXXXX', 'Y'], [['a', 'bb']], { headings: false })).toBe('a     bb\n');
  });

  test('nmcli connection show', () => {
    const rows = [
      ['lab', 'ethernet', 'enp1s0'],
      ['dummy', 'dummy', ''],
    ];
    expect(table(nmcli, ['NAME', 'TYPE', 'DEVICE'], rows)).toBe(
      'NAME   TYPE      DEVICE \nlab    ethernet  enp1s0 \ndummy  dummy     --     \n',
    );
  });

  test('vgs', () => {
    const columns: Column[] = [
      { heading: 'VG' },
      { heading: '#PV', align: 'right' },
      { heading: 'Attr' },
      { heading: 'VSize', align: 'right' },
      { heading: 'LockType' },
    ];
    expect(table(lvm, columns, [['shared_vg', '1', 'wz--ns', '<1.98g', 'dlm']])).toBe(
      '  VG        #PV Attr    VSize LockType\n  shared_vg   1 wz--ns <1.98g dlm     \n',
    );
  });

  test('parted print free', () => {
    const columns = ['Number', 'Start', 'Size', 'File system', 'Name', 'Flags'];
    const rows = [
      ['', '17.4kB', '1031kB', 'Free Space'],
      [' 1', '1049kB', '1073MB', '', 'data', 'lvm'],
    ];
    expect(table(parted, columns, rows)).toBe(
      'Number  Start   Size    File system  Name  Flags\n' +
        '        17.4kB  1031kB  Free Space\n' +
        ' 1      1049kB  1073MB               data  lvm\n',
    );
  });

  test('mysql -t', () => {
    expect(table(mysql, ['1'], [['1']])).toBe('+---+\n| 1 |\n+---+\n| 1 |\n+---+\n');
  });
});

describe('narrow terminals', () => {
  const rows = [
    ['one', 'two words here and there'],
    ['x', 'short'],
  ];
  const columns = (overflow: Column['overflow']): (Column | string)[] => ['A', { heading: 'B', overflow }];

  test('column cuts with -T and folds with -W', () => {
    expect(tableLines(utilLinux, columns('cut'), rows, { width: 16 })).toEqual([
      'A   B',
      'one two words he',
      'x   short',
    ]);
    expect(tableLines(utilLinux, columns('fold'), rows, { width: 16 })).toEqual([
      'A   B',
      'one two words he',
      '    re and there',
      'x   short',
    ]);
  });

  test('words are wrapped, ends are marked', () => {
    expect(tableLines(plain, columns('wrap'), rows, { width: 14 }).slice(1, 4)).toEqual([
      'one two words',
      '    here and',
      '    there',
    ]);
    expect(tableLines(plain, columns('ellipsize'), rows, { width: 14 })[1]).toBe('one two words…');
  });

  test('a column that may not give way keeps its width', () => {
    expect(tableLines(plain, ['A', 'B'], rows, { width: 14 })[1]).toBe('one two words here and there');
    const least: Column[] = [
      { heading: 'A', minWidth: 3, overflow: 'cut' },
      { heading: 'B', minWidth: 8, overflow: 'cut' },
    ];
    expect(tableLines(plain, least, rows, { width: 2 })[1]).toBe('one two word');
  });

  test('a line fits in every width that leaves a cell to each column', () => {
    const wide = [
      ['노드 하나', 'running', 'a long description of it'],
      ['node2', '멈춤', ''],
    ];
    for (const overflow of ['cut', 'ellipsize', 'fold'] as const) {
      const giving = ['Name', 'State', 'Description'].map((heading) => ({ heading, overflow, minWidth: 2 }));
      for (let width = 8; width < 60; width++) {
        for (const line of tableLines(plain, giving, wide, { width })) {
          expect(displayWidth(line)).toBeLessThanOrEqual(width);
        }
      }
    }
  });
});

test('a fixed column lets a longer text push the rest aside', () => {
  const columns: (Column | string)[] = [{ heading: 'USER', width: 6 }, 'TTY'];
  expect(
    tableLines(plain, columns, [
      ['root', 'pts/0'],
      ['pacemaker', 'pts/1'],
    ]),
  ).toEqual(['USER   TTY', 'root   pts/0', 'pacemaker pts/1']);
});
