import type { FaultRequest } from '../../../engine/protocol';

interface DemoScenario {
  /** A script of content/course/stages. */
  readonly stage: string;
  readonly fault: FaultRequest;
  /** The chapter that explains it. */
  readonly chapter: string;
}

const cutLink: FaultRequest = { kind: 'link', network: 'internal', from: 'node1', to: 'node2', cut: true };

export const SCENARIOS = {
  'split-brain': { stage: 'shop-unfenced', fault: cutLink, chapter: 'spof' },
  fencing: { stage: 'shop', fault: cutLink, chapter: 'stonith' },
  failover: { stage: 'practice-trio', fault: { kind: 'power', machine: 'node1', action: 'off' }, chapter: 'intro' },
  quorum: {
    stage: 'practice-trio',
    fault: { kind: 'split', network: 'internal', island: ['node1'] },
    chapter: 'quorum',
  },
} as const satisfies Record<string, DemoScenario>;

export type ScenarioId = keyof typeof SCENARIOS;
