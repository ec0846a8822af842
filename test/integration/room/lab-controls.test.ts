/** What the labs' texts tell students to click must be in the overview. */
import { expect, test } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { layOut, unitOf } from '../../../src/pages/student/topology/layout/layout';
import { linkArcsOf } from '../../../src/pages/student/topology/layout/link-arcs';
import { sceneOf } from '../../../src/pages/student/topology/scene/scene';
import { courseLab } from '../changes/attempt';
import { COLUMN } from './drawn';

async function overviewOf(id: string) {
  const { lab, start } = await courseLab(id);
  const { goals, machines } = lab;
  const view = { ...sceneViewOf(start), lab: { id, goals, machines, verdicts: [], hints: [], exam: null } };
  const scene = sceneOf(view);

  return { view, scene, layout: layOut(view, scene, COLUMN) };
}

test.each([
  ['bonded-link', 'node2'],
  ['lost-uplink', 'node1'],
  ['second-link', 'node1'],
])('%s has the cable of eth1 on %s, with its name', async (id, machine) => {
  const { scene, layout } = await overviewOf(id);

  expect(unitOf(layout, machine)?.ports.map(({ nic }) => nic.name)).toContain('eth1');
  expect(scene.hasLabels).toBe(true);
});

test.each(['fence-race', 'priority-fencing', 'second-link', 'third-vote'])(
  '%s has the line between its nodes',
  async (id) => {
    const { view, scene, layout } = await overviewOf(id);

    expect(linkArcsOf(view, scene, layout)).toMatchObject([{ from: 'node1', to: 'node2', network: 'internal' }]);
  },
);

test('tie-breaker has its votes, and fence-levels its cords', async () => {
  expect((await overviewOf('tie-breaker')).scene.hasVotes).toBe(true);
  expect(unitOf((await overviewOf('fence-levels')).layout, 'node1')?.cords).toHaveLength(2);
});
