import { describe, expect, test } from 'vitest';
import { CLUSTER_IDS, type ClusterId } from '../../../src/lab/worlds/practice-clusters';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { SUGGESTIONS } from '../../../src/pages/student/sandbox/suggestions';
import { Simulation } from '../../../src/simulation/simulation';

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
