import { expect, test } from 'vitest';
import metadata from '../facts/agents.json';
import { agentFiles } from './agents';

test('the installed heartbeat agents are exactly those with metadata', () => {
  const installed = agentFiles('heartbeat').map(({ path }) => `ocf:heartbeat:${path.split('/').at(-1)}`);
  const described = Object.keys(metadata).filter((name) => name.startsWith('ocf:heartbeat:'));
  expect(installed.sort()).toEqual(described.sort());
});
