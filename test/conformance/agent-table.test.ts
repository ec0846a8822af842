import { describe, expect, test } from 'vitest';
import { readCells } from '../../tools/recorder/agents/cells';
import { type Comparison, compareAgent } from '../../tools/recorder/agents/simulate';
import { readAgents, readUnrecorded, simulatedAgents, TABLE_FOLDER } from '../../tools/recorder/agents/states';
import { expectKnownDifferences } from './known-differences';

const agents = readAgents();

const idOf = (agent: string, { real }: Comparison) => `${agent}:${real.state}/${real.action}`;

function describeDifference({ real, simulated, differs }: Comparison): string {
  const sides = Object.entries({ real, simulated }).map(
    ([side, { rc, left, output }]) => `${side}: exit code ${rc}, left ${JSON.stringify(left)}\n${output}`,
  );
  return [differs.join(', '), ...sides].join('\n');
}

describe('resource agents in bad states', () => {
  test.for(agents)('$name ends as the real agent does', { timeout: 120_000 }, async (agent) => {
    const differing = (await compareAgent(agent)).filter(({ differs }) => differs.length > 0);

    const silentlyWrong = differing.filter(
      ({ differs, simulated }) => differs.includes('code') && !simulated.output.includes('not simulated'),
    );
    expect(silentlyWrong.map((cell) => `${idOf(agent.name, cell)}: ${describeDifference(cell)}`)).toEqual([]);

    const failures = differing.map((cell) => ({ id: idOf(agent.name, cell), detail: describeDifference(cell) }));
    expectKnownDifferences(TABLE_FOLDER, agent.name, failures);
  });

  // Otherwise a set-up that failed on the real node would go unnoticed, and the other states would prove nothing.
  test.for(agents.filter(({ limit }) => !limit))('the real $name started while nothing was wrong', (agent) => {
    expect(readCells(agent).find(({ state, action }) => state === 'stopped' && action === 'start')?.rc).toBe(0);
  });

  test('every simulated agent is recorded, or has a reason why not', () => {
    const listed = [...agents.map(({ name }) => name), ...Object.keys(readUnrecorded())];
    expect(listed.sort()).toEqual(simulatedAgents().sort());
  });
});
