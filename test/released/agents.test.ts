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
    'heartbeat/Dummy': '574a2e0ebc9d8247ef87807abef3851f',
    'heartbeat/Stateful': '7fb87fc6e2238be2d690e7fec9f76b27',
    'pacemaker/Dummy': '8bb97f4ac9d92e43677888727e39eb66',
    'pacemaker/Stateful': '28da0fa8d184b1c9b36d7eea6247b7a2',
  });
});
