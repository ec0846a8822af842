import { expect, test } from 'vitest';
import type { DiagramRow, RowKind, Tone } from '../../../../views/stage/diagram';
import { foldCells } from './fold';

const row = (kind: RowKind, tones: Tone[]): DiagramRow => ({
  id: kind,
  kind,
  depth: 0,
  label: kind,
  notes: [],
  cells: tones.map((tone, at) => ({ machine: `node${at + 1}`, marks: [{ id: 'state', tone }] })),
});

test('machines that see a row alike are named together', () => {
  const folded = foldCells(row('session', ['good', 'bad', 'good']));

  expect(folded.map(({ machines }) => machines)).toEqual([['node1', 'node3'], ['node2']]);
});
