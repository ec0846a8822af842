import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { agentScripts } from '../../src/agents/files/scripts';
import { isOwnScript } from '../../src/agents/installed';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { pathOf } from './specimens';

const { current } = JSON.parse(brotliDecompressSync(readFileSync(pathOf('first-half.storage.json.br'))).toString()).idb
  .stores.worlds;

test.each(['heartbeat', 'pacemaker'])(
  'ocf:%s:Dummy of 0.1.0 is the packaged agent until it is edited',
  async (provider) => {
    const simulation = new Simulation(parseWorld(current));
    const path = `/usr/lib/ocf/resource.d/${provider}/Dummy`;
    const isOwn = () => isOwnScript(simulation.world.machines.node1!, provider, 'Dummy');
    const { status, stdout } = await simulation.command('node1', `cat ${path}`);
    expect([status, stdout === agentScripts[`${provider}/Dummy`], isOwn()]).toEqual([0, false, false]);
    await simulation.command('node1', `echo '# mine' >> ${path}`);
    expect(isOwn()).toBe(true);
  },
);

// Saved worlds hold these texts. Before changing a digest here, add the old one to FORMER_SCRIPTS.
test('no packaged script changes unnoticed', () => {
  const digests = Object.entries(agentScripts).map(([agent, text]) => [
    agent,
    createHash('md5').update(text).digest('hex'),
  ]);
  expect(Object.fromEntries(digests)).toEqual({
    'heartbeat/Dummy': '11be4585082768897fbce2b4c45a8df6',
    'heartbeat/Stateful': '1d0c783a5342a03b061cd147b38942b9',
    'pacemaker/Dummy': '7c94771885a87e2aba9e114efee30a8e',
    'pacemaker/Stateful': 'aaf95ce08e49fe5ff04b76778f9b5a8f',
  });
});
