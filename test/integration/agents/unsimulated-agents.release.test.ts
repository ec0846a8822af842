import { describe, expect, test } from 'vitest';
import { readReference } from '../../../src/simulation/support/entries';
import reference from '../../../src/simulation/support/reference.json';
import { type Output, play } from '../../cases/quorate';

const unsimulated = readReference(reference).filter(({ kind, state }) => kind === 'agent' && state === 'not-simulated');
const fenceAgents = unsimulated.filter(({ of }) => of !== '').map(({ name }) => name);
const resourceAgents = [
  ...unsimulated.filter(({ of }) => of === '').map(({ name }) => name),
  ...['pgsqlms', 'SAPHana', 'powervs-subnet'].map((type) => `ocf:heartbeat:${type}`),
];

const START = [
  'node1# apt-get install -y pacemaker pcs crmsh fence-agents fence-virt booth-pacemaker && cibadmin --empty > empty.xml',
  'node1# pcs -f empty.xml property set stonith-enabled=false',
];

const onFile = (command: string) => `cp empty.xml cib.xml; CIB_file=cib.xml ${command}`;

function validation(agent: string): string {
  const [standard, provider, type] = agent.split(':');
  return `crm_resource --validate --class ${standard} --provider ${provider} --agent ${type}`;
}

const FENCE_COMMANDS: Record<string, (agent: string) => string> = {
  'pcs stonith describe': (agent) => `pcs stonith describe ${agent}`,
  'pcs stonith create': (agent) => `cp empty.xml cib.xml; pcs -f cib.xml stonith create device ${agent}`,
  'crm ra info': (agent) => `crm ra info stonith:${agent}`,
  'crm configure primitive': (agent) => onFile(`crm configure primitive device stonith:${agent}`),
  'crm_resource --show-metadata': (agent) => `crm_resource --show-metadata stonith:${agent}`,
  'crm_resource --validate': (agent) => `crm_resource --validate --class stonith --agent ${agent}`,
  'stonith_admin --metadata': (agent) => `stonith_admin --metadata --agent ${agent}`,
  'stonith_admin --validate': (agent) => `stonith_admin --validate --agent ${agent}`,
};

const RESOURCE_COMMANDS: Record<string, (agent: string) => string> = {
  'pcs resource describe': (agent) => `pcs resource describe ${agent}`,
  'pcs resource create': (agent) => `cp empty.xml cib.xml; pcs -f cib.xml resource create app ${agent}`,
  'crm ra info': (agent) => `crm ra info ${agent}`,
  'crm ra validate': (agent) => `crm ra validate ${agent}`,
  'crm configure primitive': (agent) => onFile(`crm configure primitive app ${agent}`),
  'crm_resource --show-metadata': (agent) => `crm_resource --show-metadata ${agent}`,
  'crm_resource --validate': validation,
};

/** What the real tools refuse too: missing parameters, and running a fence agent as a resource. */
const REAL_REFUSAL = /required .* (missing|not defined)|has to be specified|stonith standard is unsupported/;

const blamesUser = ({ rc, stdout, stderr }: Output) =>
  rc !== 0 && !`${stdout}${stderr}`.includes('not simulated') && !REAL_REFUSAL.test(stderr);

/** Each agent for which the command fails without saying why, with what it printed. */
async function blamed(agents: readonly string[], command: (agent: string) => string): Promise<string[]> {
  const outputs = await play('after-debian', [...START, ...agents.map((agent) => `node1# ${command(agent)}`)]);
  expect(outputs.slice(0, START.length).map(({ rc }) => rc)).toEqual([0, 0]);

  return outputs
    .slice(START.length)
    .flatMap((output, at) => (blamesUser(output) ? `${agents[at]}: ${output.stderr}${output.stdout}` : []));
}

describe.each([
  { kind: 'fence agent', agents: fenceAgents, commands: FENCE_COMMANDS, typo: 'fence_pvee' },
  { kind: 'resource agent', agents: resourceAgents, commands: RESOURCE_COMMANDS, typo: 'ocf:heartbeat:pgsqlm' },
])('a real $kind that is not simulated', ({ agents, commands, typo }) => {
  test.for(Object.entries(commands))('is not taken for a typo by %s', { timeout: 120_000 }, async ([, command]) => {
    expect(agents.length).toBeGreaterThan(100);
    expect(await blamed([...agents, typo], command)).toEqual([expect.stringContaining(`${typo}: `)]);
  });
});
