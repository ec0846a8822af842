import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { PACKAGED_TEXTS } from '../../src/agents/files/packaged-texts';
import { agentScripts } from '../../src/agents/files/scripts';
import { isOwnScript } from '../../src/agents/installed';
import { fileEffects } from '../../src/lab/effects/files';
import { startWorld } from '../../src/lab/worlds/worlds';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { pathOf } from './specimens';

const { current } = JSON.parse(brotliDecompressSync(readFileSync(pathOf('first-half.storage.json.br'))).toString()).idb
  .stores.worlds;

test.each(['heartbeat', 'pacemaker'])(
  "ocf:%s:Dummy of 0.1.0 becomes today's, and is the packaged agent until it is edited",
  async (provider) => {
    const simulation = new Simulation(parseWorld(current));
    const path = `/usr/lib/ocf/resource.d/${provider}/Dummy`;
    const isOwn = () => isOwnScript(simulation.world.machines.node1!, provider, 'Dummy');
    const { status, stdout } = await simulation.command('node1', `cat ${path}`);
    expect([status, stdout === agentScripts[`${provider}/Dummy`], isOwn()]).toEqual([0, true, false]);
    await simulation.command('node1', `echo '# mine' >> ${path}`);
    expect(isOwn()).toBe(true);
  },
);

test('the agents of an earlier release are no change of the student, but an edit is', async () => {
  const today = (await startWorld('ready', 1)).machines.node1!;
  const simulation = new Simulation(parseWorld(current));
  const changes = () => {
    const earlier = simulation.world.machines.node1!;
    const names = fileEffects(today, earlier).map(({ key }) => key);
    return names.filter((name) => /(Dummy|Stateful|ocf-(shellfuncs|returncodes))( content)?$/.test(name));
  };
  expect(changes()).toEqual([]);

  const path = '/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs';
  await simulation.command('node1', `echo 'exit 0' >> ${path}`);
  expect(changes()).toEqual([`file ${path} content`]);
});

// Saved worlds hold these texts. Before changing a digest here, add the old one to migration/agent-scripts.ts.
test('no packaged script changes unnoticed', () => {
  const digests = Object.entries(PACKAGED_TEXTS).map(([path, text]) => [
    path.replace('/usr/lib/ocf/', ''),
    createHash('md5').update(text).digest('hex'),
  ]);
  expect(Object.fromEntries(digests)).toEqual({
    'lib/heartbeat/ocf-binaries': '9a95629091cab6445a1452c338094477',
    'lib/heartbeat/ocf-directories': '789f144950dfeaa0df563792c6de5f75',
    'lib/heartbeat/ocf-returncodes': '2c64e7b5463cba5b5c3cbd605546f208',
    'lib/heartbeat/ocf-shellfuncs': '3443819835225b48658c77f02054091b',
    'resource.d/heartbeat/Dummy': '11be4585082768897fbce2b4c45a8df6',
    'resource.d/heartbeat/Stateful': 'a57d6c3d18da9a3d02732930e2c94126',
    'resource.d/pacemaker/Dummy': '7c94771885a87e2aba9e114efee30a8e',
    'resource.d/pacemaker/Stateful': 'e5f4e024170196f938bd0e94d80aefe7',
  });
});
