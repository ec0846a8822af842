import { afterEach, expect, test } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import { checkResult } from '../class/check';
import { readAs } from '../class/code';
import { handIn } from '../class/hand-in';
import { resultSchema } from '../class/result';
import { csvOf } from '../class/roster/csv';
import { rosterOf } from '../class/roster/roster';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage';
import { simulations } from '../simulations';
import { labCatalogue } from './catalogue';
import { finish } from './finish';

const goal = (id: string, topic: string, weight: number, holds: string) =>
  `  - {id: ${id}, topic: ${topic}, weight: ${weight}, text: ${id}, checks: [{holds: "${holds}", otherwise: missing}]}`;

const labWith = (fields: string) => ({
  'lab.yaml': `id: restart
title: Restart
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
minutes: 10
gradeAfterRestart: true
passMark: 60
${fields}
topics: [{id: names, title: Names}, {id: firewall, title: Firewall}]
goals:
${goal('name', 'names', 3, "machines.node1.hostname == 'web1'")}
${goal('http', 'firewall', 1, "'http' in machines.node1.firewall.runtime")}
${goal('nfs', 'firewall', 1, "'nfs' in machines.node1.firewall.runtime")}
`,
  'en.md': '# Restart',
  'solution.sh': 'node1# true\n',
});

const PATIENT = { timeout: 60_000 };
const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function open(files: ReturnType<typeof labWith>) {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  expect((await new ImportedLabs(engine, store).add({ files })).problems).toEqual([]);
  await engine.openTerminal(1, 'node1', 80, 24);
  let count = 0;
  /** Types a line and returns its output. */
  const type = async (line: string) => {
    const done = `/root/said${++count}`;
    const output = () => readFileIfThere(engine.world.machines.node1!, done);
    engine.notice({ kind: 'terminal.input', terminal: 1, data: `{ ${line}; } &>/root/o; mv /root/o ${done}\r` });
    await expect.poll(output, PATIENT).toBeDefined();
    return output();
  };
  return { engine, type };
}

test('work is graded when it is finished, after a restart, and the instructor gets the same points by topic', async () => {
  const files = labWith('freeWaits: true');
  const { engine, type } = await open(files);
  await type('hostnamectl set-hostname web1; firewall-cmd --add-service=http; sleep 900');
  await type('firewall-cmd --permanent --add-service=nfs');
  expect(await type('lab grade')).toMatch(/^This lab is graded when you have finished.*\nTime left: (9|10):\d\d\n$/);
  await finish(engine);
  await type('firewall-cmd --permanent --add-service=http');
  expect(await type('lab grade')).toContain(
    '[unmet] http\n    missing\n[met] nfs\nNames: 3 / 3\nFirewall: 1 / 2\nScore: 4 / 5\nPass mark: 60%\nPassed\n',
  );
  await expect.poll(() => engine.persistence.progress.marks[engine.lab!]?.done, PATIENT).toBe(true);

  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'A', true);
  const verified = await checkResult(readAs(resultSchema, file), files, stage);
  expect(verified.score).toEqual({ points: 4, of: 5, passed: true });
  const roster = rosterOf([{ source: 'a.json', text: file, verified }]);
  expect(csvOf([], roster, 'en', verified.topics)).toMatch(/"Names","Firewall"\r\n.*,3,1\r\n$/);
}, 120_000);

test('without free waits a long command uses up the time, and too few points do not pass', async () => {
  const { type } = await open(labWith(''));
  await type('firewall-cmd --permanent --add-service={http,nfs}; sleep 900; hostnamectl set-hostname web1');
  expect(await type('lab finish')).toContain('Score: 2 / 5\nPass mark: 60%\nNot passed\n');
}, 120_000);
