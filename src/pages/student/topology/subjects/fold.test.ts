import { expect, test } from 'vitest';
import type { DiagramRow, RowKind, Tone } from '../../../../views/stage/diagram';
import { foldCells, outlineRows } from './fold';

const row = (kind: RowKind, tones: Tone[], isMinor = false): DiagramRow => ({
  id: kind,
  kind,
  depth: 0,
  label: kind,
  notes: [],
  cells: tones.map((tone, at) => ({ machine: `node${at + 1}`, marks: [{ id: 'state', tone }] })),
  isMinor,
});

const kindsOf = (...rows: DiagramRow[]) => outlineRows(rows).map(({ kind }) => kind);

test('machines that see a row alike are named together', () => {
  const folded = foldCells(row('session', ['good', 'bad', 'good']));

  expect(folded.map(({ machines }) => machines)).toEqual([['node1', 'node3'], ['node2']]);
});

test('once a disk is in use, iSCSI is shown only while a node lacks its session or has a problem', () => {
  const shown = (portal: Tone, session: Tone) =>
    kindsOf(row('portal', [portal], true), row('session', ['good', session]), row('vg', ['good']));

  expect(shown('good', 'good')).toEqual(['vg']);
  expect(shown('good', 'absent')).toEqual(['session', 'vg']);
  expect(shown('bad', 'good')).toEqual(['portal', 'session', 'vg']);
});

test('an unused disk is shown until the nodes have found it', () => {
  expect(kindsOf(row('disk', [], true))).toEqual(['disk']);
  expect(kindsOf(row('disk', ['plain', 'plain'], true))).toEqual([]);
});
