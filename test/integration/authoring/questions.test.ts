/** What an exercise leaves unsaid is asked, and the answer decides the grade. */
import { expect, test } from 'vitest';
import { corrected } from '../../../src/authoring/explicit/correct';
import { readExplicit } from '../../../src/authoring/explicit/read';
import { importExercise } from '../../../src/authoring/import/import-exercise';
import { Importer } from '../../../src/authoring/import/importer';
import type { LabFiles } from '../../../src/lab/format/files';
import { readLab } from '../../../src/lab/format/read-lab';
import { missesOf } from '../../../src/lab/prover/misses';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseScript } from '../../../src/simulation/scripts/script';
import { find, opened } from './notebook';

const imported = (text: string) => importExercise({ file: 'a.md', text }, { id: 'a', find });

async function missed(files: LabFiles, script: string): Promise<string[]> {
  const lab = readLab(null, files);
  const misses = await missesOf(lab, await labWorld(lab, 1, find), { file: 'attempt.sh', steps: parseScript(script) });
  return misses.map(({ id }) => id);
}

const STICKY = 'node1# pcs resource meta web resource-stickiness=100';

const TRIO = ['node1', 'node2', 'node3'];

test.each(['The cluster has two nodes.', 'Look at node1 and node2.', '나머지 두 노드 중 하나로 옮깁니다.'])(
  '%j decides nothing, and the nodes are asked about',
  { timeout: 60_000 },
  async (words) => {
    const { settings } = (await opened(`# Stay\n\n${words}\n\n${STICKY}\n`)).exercise;
    expect(settings).toMatchObject({ world: 'after-practice-trio', nodes: TRIO, invented: TRIO });
  },
);

const withNodes = (text: string, nodes: readonly string[]) =>
  new Importer({ id: 'a', find, nodes }).play({ file: 'a.md', text });

test.each([
  [['node1', 'node2'], 'after-practice-pair'],
  [['node1', 'node3'], 'after-practice-trio'],
])('the stated nodes %j start in %s', { timeout: 120_000 }, async (nodes, world) => {
  const { markdown } = await withNodes(`# Stay\n\nThe cluster has three nodes.\n\n${STICKY}\n`, nodes);
  const { settings } = readExplicit(markdown);
  expect([settings.world, settings.nodes, settings.invented]).toEqual([world, nodes, undefined]);
});

test('other nodes are refused for a text whose steps name their machines', { timeout: 120_000 }, async () => {
  const { markdown } = await opened(`# Stay\n\n${STICKY}\n`);
  await expect(withNodes(markdown, ['node1', 'node2'])).rejects.toThrow(/imported before/);
});

const creation = ({ mask = 24, timeout = 20, dampen = 5 }) =>
  `node1# pcs resource create admin IPaddr2 ip=192.168.90.210 cidr_netmask=${mask} op monitor timeout=${timeout}s
node1# pcs resource create ping ocf:pacemaker:ping host_list=192.168.90.1 dampen=${dampen}s clone --wait
`;

test('values that are left open are demanded once their offers are taken', { timeout: 120_000 }, async () => {
  const words = '두 노드에 192.168.90.210/24 주소를 추가합니다. ping 클론은 dampen 5초.';
  const other = creation({ mask: 25, timeout: 40, dampen: 9 });
  const open = await imported(`# 관리 주소\n\n${words}\n\n${creation({})}`);
  expect(await missed(open.files, other)).toEqual([]);

  const keys = open.offers.map(({ key }) => key).filter((key) => /netmask|timeout|dampen/.test(key));
  expect(keys).toHaveLength(3);
  expect(open.notes.map(({ cure }) => cure.en)).toContainEqual(expect.stringContaining(`"${keys[0]}: {}"`));

  const goals = Object.fromEntries(keys.map((key) => [key, {}]));
  const { files } = await imported(corrected(open.files['exercise.md']!, { kind: 'settings', settings: { goals } }));
  expect(await missed(files, other)).toEqual(keys);
  expect(await missed(files, creation({}))).toEqual([]);
});
