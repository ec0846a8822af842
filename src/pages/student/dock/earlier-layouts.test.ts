import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { convertLayout } from './earlier-layouts';
import { THREE_COLUMNS } from './student-layout';
import { nameOf, paneModel, panesOf } from './terminals/pane-model';

const panel = (id: string, component = id) => ({ type: 'tab', id, component });
const terminal = (machine: string) => ({ ...panel(`terminal:${machine}`, 'terminal'), config: { machine } });
const set = (weight: number, ...children: object[]) => ({ type: 'tabset', weight, children });
const row = (weight: number, ...children: object[]) => ({ type: 'row', weight, children });
const stored = (...columns: object[]) => ({ layout: row(100, ...columns) });

const columns = (text: number, middle: object, picture: number) =>
  stored(set(text, panel('lab')), middle, set(picture, panel('picture')));

const machinesByPane = ({ panes }: ReturnType<typeof convertLayout>) =>
  panesOf(paneModel(panes)).map((pane) => pane.getTabNodes().map((tab) => nameOf(tab).machine));

test.each(globSync('test/released/*/worlds/*.localstorage.json'))(
  'the untouched layout of %s is the default',
  (file) => {
    const settings = JSON.parse(JSON.parse(readFileSync(file, 'utf8'))['quorate.settings'] ?? '{}').state;
    const converted = convertLayout({ layouts: {}, ...settings });

    expect(converted.choices.sizes).toEqual({});
    expect(machinesByPane(converted)).toHaveLength(1);
  },
);

test('dragged dividers and split terminals stay', () => {
  const split = row(40, set(70, terminal('host'), terminal('node1')), set(30, terminal('node2')));
  for (const isArranged of [true, undefined]) {
    const converted = convertLayout({ preset: 'student', isArranged, layouts: { student: columns(35, split, 25) } });

    expect(converted.choices.sizes).toEqual({ [THREE_COLUMNS]: [35, 40, 25] });
    expect(machinesByPane(converted)).toEqual([['host', 'node1'], ['node2']]);
    expect(panesOf(paneModel(converted.panes)).map((pane) => pane.getWeight())).toEqual([70, 30]);
  }
});

test('the preset with two terminals keeps them side by side', () => {
  const layout = stored(
    set(26, panel('lab'), panel('picture')),
    set(37, terminal('node1')),
    set(37, terminal('node4')),
  );
  const converted = convertLayout({ preset: 'two-terminals', layouts: { 'two-terminals': layout, student: stored() } });

  expect(machinesByPane(converted)).toEqual([['node1'], ['node4']]);
  expect(converted.choices.sizes).toEqual({});
});

test('the open panels stay, but not those that no longer exist', () => {
  const beside = { ...set(30, panel('lab'), panel('debrief', 'extra'), panel('support', 'extra')), selected: 2 };
  const layout = stored(beside, set(40, terminal('node1'), panel('browser', 'extra')));

  expect(convertLayout({ layouts: { student: layout } }).choices).toMatchObject({
    extras: ['support', 'browser'],
    front: ['support'],
  });
});

test.each([
  null,
  { layout: 7 },
  { layout: { children: [null, { type: 'tabset', children: [{ component: 'terminal' }] }] } },
])('the damaged layout %j is ignored', (student) => {
  expect(convertLayout({ layouts: { student } })).toEqual({ choices: { extras: [], front: [], sizes: {} } });
});
