import { describe, expect, test } from 'vitest';
import { ENTRIES } from '../../../src/course/contents';
import { injectFault } from '../../../src/engine/timeline/fault-label';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { SCENARIOS, type ScenarioId } from '../../../src/pages/student/home/demo-scenarios';
import { narrate } from '../../../src/pages/student/home/narration';
import { CLUSTER_IDS, type ClusterId } from '../../../src/pages/student/sandbox/clusters';
import { SUGGESTIONS } from '../../../src/pages/student/sandbox/suggestions';
import { Simulation } from '../../../src/simulation/simulation';
import { DEMO_WORLDS } from '../../../tools/build/world-names';

const start = async (stage: string) => Simulation.ofFork(await startWorld(`after-${stage}`, 1));

interface Outcome {
  /** The machines that run Apache afterwards. */
  readonly on: readonly string[];
  readonly fenced?: readonly string[];
  readonly prints?: RegExp;
  readonly seconds?: number;
}

/** What the text of each suggestion promises. */
const OUTCOMES: Record<ClusterId, readonly Outcome[]> = {
  pair: [
    { on: ['node1'], prints: /vip.*Started node1/ },
    { on: ['node2'], fenced: ['node1'] },
    { on: ['node1'], fenced: ['node2'] },
    { on: ['node1', 'node2'] },
  ],
  trio: [
    { on: ['node1'], prints: /vip.*Started node1/ },
    { on: ['node2'], fenced: ['node1'] },
    { on: ['node1'] },
    { on: [] },
  ],
  qdevice: [
    { on: ['node1'], prints: /Total votes: +3\nQuorum: +2/ },
    { on: ['node2'], fenced: ['node1'] },
    { on: ['node1'] },
  ],
  san: [
    { on: ['node1'], prints: /\/var\/www\/html/ },
    { on: ['node2'], prints: /^Written on node1$/m },
    { on: ['node1'], seconds: 150 },
    { on: ['node1', 'node2'], seconds: 15 },
  ],
  drbd: [
    { on: ['node1'], prints: /role:Primary\s+disk:UpToDate.*role:Secondary\s+peer-disk:UpToDate/s },
    { on: ['node2'], prints: /^Written on node1$/m },
    { on: ['node2'], fenced: ['node1'] },
    { on: ['node1', 'node2'] },
  ],
  sites: [
    { on: ['node2'], prints: /webticket, leader: 192\.168\.90\.221/ },
    { on: ['node4'], seconds: 150 },
    { on: ['node4'] },
  ],
};

describe.each(CLUSTER_IDS)('the practice cluster %s', (id) => {
  test.each(SUGGESTIONS[id].map((suggestion, index) => [suggestion.title.en, suggestion, index] as const))(
    '%s',
    async (_, { machine, command }, index) => {
      const { on, fenced = [], prints = /^/, seconds = 45 } = OUTCOMES[id][index] as Outcome;
      const simulation = await start(`practice-${id}`);
      const began = simulation.world.now;
      const { stdout, stderr, status } = await simulation.command(machine, command);
      expect(status, stderr).toBe(0);
      expect(stdout).toMatch(prints);
      await simulation.runtime.run(simulation.world.now + seconds * 1000);

      const serving: string[] = [];
      for (const { name, power } of Object.values(simulation.world.machines))
        if (power === 'running' && (await simulation.command(name, 'pgrep httpd')).status === 0) serving.push(name);
      const fencing = simulation.world.history.filter(({ kind, time }) => kind === 'pacemaker.fenced' && time > began);
      expect({ on: serving, fenced: fencing.map(({ facts }) => facts.node) }).toEqual({ on, fenced });
    },
  );
});

const STORIES: Record<ScenarioId, readonly object[]> = {
  failover: [
    { kind: 'power', node: 'node1', time: 0 },
    { kind: 'token' },
    { kind: 'membership', partitions: [['node2', 'node3']] },
    { kind: 'fenced', node: 'node1' },
    { kind: 'failover', node: 'node2' },
    { kind: 'rejoined', partitions: [['node1', 'node2', 'node3']] },
  ],
  quorum: [
    { kind: 'cut', node: 'node1', peers: ['node2', 'node3'] },
    { kind: 'token' },
    { kind: 'membership', partitions: [['node1'], ['node2', 'node3']] },
    { kind: 'quorum', node: 'node1', votes: 1, of: 3 },
    { kind: 'fenced', node: 'node1' },
    { kind: 'failover', node: 'node2' },
  ],
  'split-brain': [
    { kind: 'cut' },
    { kind: 'token' },
    { kind: 'membership', partitions: [['node1'], ['node2']] },
    { kind: 'two-quorums' },
    { kind: 'split-brain', nodes: ['node1', 'node2'] },
  ],
  fencing: [
    { kind: 'cut' },
    { kind: 'token' },
    { kind: 'membership' },
    { kind: 'two-quorums' },
    { kind: 'fenced', node: 'node2', by: 'node1' },
  ],
};

test.each(Object.keys(SCENARIOS) as ScenarioId[])('the home page narrates its demo of %s', async (id) => {
  const { stage, fault, chapter } = SCENARIOS[id];
  expect(DEMO_WORLDS).toContain(`after-${stage}`);
  expect(ENTRIES.map((entry) => entry.id)).toContain(chapter);
  const simulation = await start(stage);
  const began = simulation.world.now;
  simulation.runtime.transact((world) => injectFault(world, fault));
  await simulation.runtime.run(began + 60_000);
  expect(narrate(simulation.world.history.filter(({ time }) => time >= began))).toMatchObject(STORIES[id]);
});
