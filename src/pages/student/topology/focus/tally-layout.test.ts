import { expect, test } from 'vitest';
import type { PublicView } from '../../../../engine/view';
import { layOut } from '../layout/layout';
import { sceneOf } from '../scene/scene';
import { clusterView, nodeNames } from '../testing';
import { talliesOf } from './tally-layout';

const FOUR = nodeNames(4);

function linesOf(view: PublicView) {
  const layout = layOut(view, sceneOf(view, { aspects: ['majority'] }), { width: 700, height: 300 });
  return talliesOf(view, layout, 'above').flatMap(({ lines }) => lines);
}

test('each node keeps its vote’s place while a death is unnoticed', () => {
  const whole = clusterView(FOUR);
  const dead = clusterView(FOUR, []).machines.node3;
  const unnoticed = { ...whole, machines: { ...whole.machines, ...(dead && { node3: dead }) } };
  const lines = linesOf(unnoticed);

  expect(lines.map(({ route }) => route.at(-1))).toEqual(linesOf(whole).map(({ route }) => route.at(-1)));
  expect(lines.filter(({ isCast }) => !isCast).map(({ node }) => node)).toEqual(['node3']);
});
