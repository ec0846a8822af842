/** The page knows a lab's own service, also when the cluster's configuration doesn't. */
import { expect, test } from 'vitest';
import { gradableLab } from '../../../src/authoring/partial-lab';
import { concealed } from '../../../src/engine/feeds/concealment';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { declaredServiceOf } from '../../../src/engine/labs/declared-service';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { aftermath, play } from '../../../src/lab/prover/play';
import { sentenceOf } from '../../../src/pages/student/topology/statements/sentence';
import type { World } from '../../../src/world/world';
import { catalogue, courseLab } from '../changes/attempt';
import { open } from './learner';

test('a lab whose resource is deleted says so', async () => {
  const { engine, type } = await open('pair', { lab: 'fence-race' });
  try {
    await type('node1', 'pcs resource create other ocf:pacemaker:Dummy --wait; pcs resource delete web; sleep 5');
    await expect.poll(() => sentenceOf(publicViewOf(engine), 'en').title).toBe('The lab’s service is not configured');
  } finally {
    await engine.close();
  }
});

test('a drill says that the service fails, but not where, and an exam says nothing', async () => {
  const { lab, start } = await courseLab('own-agent');
  const view = sceneViewOf(start, [], undefined, declaredServiceOf(lab, true));
  const under = (progress: object) => concealed({ ...start, lab: { ...start.lab, ...progress } } as World, view);
  const drill = under({ locked: ['faults', 'causes'] });

  expect(sentenceOf(view, 'en').title).toBe('Nothing answers at 192.168.90.200:8080');
  expect(sentenceOf(drill, 'en').title).toBe('Clients can’t use the service');
  expect(JSON.stringify(drill)).not.toContain('8080');
  expect(under({ locked: ['faults', 'causes'], deadline: 1 }).serviceCheck).toEqual({ isAnswered: false, lacks: [] });
});

test('hidden goals, withheld trials and work that is graded at the end declare nothing', async () => {
  const { lab } = await courseLab('own-agent');
  const hidden = { ...lab, goals: lab.goals.map((goal) => ({ ...goal, hidden: true })) };

  expect(declaredServiceOf(lab, false).endpoints).toEqual([{ address: '192.168.90.200', port: 8080, client: 'host' }]);
  expect(declaredServiceOf(hidden, false).endpoints).toEqual([]);
  expect(declaredServiceOf({ ...lab, gradeAfterRestart: true }, true).endpoints).toEqual([]);
});

test.each([
  ['192.168.90.9', null],
  ['192.168.90.9:22', 22],
  ['http://192.168.90.9', 80],
])('what is served at %s has the port %s', (address, port) => {
  const goals = [{ id: 'up', text: 'Up', checks: [{ servedAt: { address, from: 'host' } }] }];
  const lab = gradableLab({
    'lab.yaml': JSON.stringify({ id: 'a', title: 'A', world: 'ready', machines: ['host'], goals }),
  });

  expect(lab && declaredServiceOf(lab, true).endpoints).toEqual([{ address: '192.168.90.9', port, client: 'host' }]);
});

test.each(catalogue.labs.map(({ id }) => id))(
  'once %s is solved, its service lacks nothing',
  RELEASE_ONLY,
  async (id) => {
    const { lab, start } = await courseLab(id);
    const worlds = await play(lab, start, lab.solutions[0]?.steps ?? []);
    const solved = await aftermath(worlds.at(-1) ?? start);

    expect(sceneViewOf(solved, [], undefined, declaredServiceOf(lab, true)).serviceCheck.lacks).toEqual([]);
  },
);
