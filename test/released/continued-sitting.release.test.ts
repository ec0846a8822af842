import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { type ClassClient, classClient } from '../../src/classroom/live/client';
import { randomId } from '../../src/classroom/live/joining';
import { ClassError } from '../../src/classroom/live/protocol';
import { classRoutes } from '../../src/classroom/server/routes';
import { SittingSender } from '../../src/classroom/sittings/sender';
import type { SittingStorage } from '../../src/classroom/sittings/storage';
import { localGrader } from '../../src/cli/grade/graders';
import { realWallClock } from '../../src/engine/clock/wall-clock';
import { Engine } from '../../src/engine/engine';
import { labCatalogue } from '../../src/engine/labs/catalogue';
import { finish } from '../../src/engine/labs/finish';
import { ImportedLabs } from '../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../src/engine/persistence/stores';
import type { EngineNotice } from '../../src/engine/protocol';
import { simulations } from '../../src/engine/simulations';
import { answerSitting } from '../../src/engine/sittings/requests';
import { readFileIfThere } from '../../src/machine/files';
import { memoryStorage } from '../integration/classroom/exams/exam-class';
import { servedClass } from '../integration/grades/served-class';
import { fromClassFile, MIDTERM, STUDENT_H, storedSitting } from './midterm-class';

const EXAM = 'three-files';
const STUDENT_B = 'class-URRYD8SV3PX5';
const PATIENT = { timeout: 60_000 };

const fail = () => Promise.reject(new ClassError('unreachable'));

/** Opens the student's sitting in a real engine, as a page does. Without the server, it continues from `storage`. */
async function openPage(server: ClassClient, storage: SittingStorage, student = STUDENT_B, lab = EXAM) {
  const options = { server, student, storage };
  const { sender, work } = await SittingSender.open(options, { lab, number: 1 }).catch(
    async (error) => (await SittingSender.resume(options, lab)) ?? Promise.reject(error),
  );
  const emit = (notice: EngineNotice) => {
    if (notice.kind === 'sitting.input') void sender.add(JSON.parse(JSON.stringify(notice.entries)), notice.isFinal);
  };

  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const setting = { factory: simulations, labs, store, world: 'bare' };
  const engine = new Engine({ ...setting, wallClock: realWallClock(), seed: () => 1, emit });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await answerSitting(new ImportedLabs(engine, store), ['enter', work]);

  const files = () =>
    ['one', 'two', 'three'].filter(
      (name) => readFileIfThere(engine.world.machines.node1!, `/root/${name}`) !== undefined,
    );

  async function type(line: string): Promise<void> {
    await engine.openTerminal(1, 'node1', 80, 24);
    await expect.poll(() => engine.terminals.states.at(-1), PATIENT).toBe('prompt');
    engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
  }

  const sendAll = () => expect.poll(() => sender.tick().then(() => sender.isConfirmed), PATIENT).toBe(true);
  return { engine, sender, files, type, sendAll };
}

test('a sitting of 1.2.0 outlasts the upgrade, an outage, a reload and a change of computer', async () => {
  const content = gunzipSync(readFileSync('test/released/1.2.0/class.db.gz'));
  const { client, store, grade, exports } = await servedClass(localGrader(), content);
  const points = async () => (await exports()).csv.map((row) => row['Three files: Points']);
  expect(await points()).toEqual(['2', '2']);

  const action = { kind: 'reopen', student: STUDENT_B, number: 1, minutes: 10 } as const;
  await client(store.secret).changeExam({ id: randomId(), lab: EXAM, action });

  const online = client(store.members().find(({ id }) => id === STUDENT_B)!.code);
  const offline = { ...online, openSitting: fail, sendInput: fail };
  const server = { ...online };
  const storage = memoryStorage();

  const first = await openPage(server, storage);
  expect(first.files()).toEqual(['one', 'two']);

  Object.assign(server, offline);
  await first.type('touch three');
  await expect.poll(async () => JSON.stringify(await storage.all()), PATIENT).toContain('touch three');

  const reloaded = await openPage(server, storage);
  expect(reloaded.sender.problem).toBe('unreachable');
  Object.assign(server, online);
  await reloaded.sendAll();

  const other = await openPage(online, memoryStorage());
  await expect.poll(other.files, PATIENT).toEqual(['one', 'two', 'three']);
  await finish(other.engine);
  await expect.poll(() => other.sender.timeLeft, PATIENT).toBe(0);
  await other.sendAll();

  await grade();
  expect(await points()).toEqual(['2', '3']);
});

test('a sealed paper of 1.3.0 goes on without the server, and at another computer once it is drawn again', async () => {
  const { client, store, grade, exports } = await fromClassFile();
  const action = { kind: 'reopen', student: STUDENT_H.id, number: 1, minutes: 10 } as const;
  await client(store.secret).changeExam({ id: randomId(), lab: MIDTERM, action });

  // Unlike those of `servedClass`, these routes draw real papers.
  const routes = classRoutes(store, () => []);
  const online = classClient('http://127.0.0.1/', STUDENT_H.code, async (request) => routes.fetch(request));
  const server = { ...online, openSitting: fail, sendInput: fail };

  const expectBothCommands = ({ world }: Engine) => {
    const cib = readFileIfThere(world.machines.prod1!, '/var/lib/pacemaker/cib/cib.xml');
    expect(cib).toContain('timeout="6min"');
    expect(cib).toContain('order-spooler-dispatcher');
  };

  const reloaded = await openPage(server, await storedSitting(), STUDENT_H.id, MIDTERM);
  expect(reloaded.sender.problem).toBe('unreachable');
  expectBothCommands(reloaded.engine);

  Object.assign(server, online);
  await reloaded.sendAll();

  const other = await openPage(online, memoryStorage(), STUDENT_H.id, MIDTERM);
  expectBothCommands(other.engine);

  await finish(other.engine);
  await expect.poll(() => other.sender.timeLeft, PATIENT).toBe(0);
  await other.sendAll();

  await grade();
  expect((await exports()).csv.find(({ Name }) => Name === 'Student H')).toMatchObject({
    'Midterm: Standing': 'Not verified',
    Notes: expect.stringContaining('The replay gives 20 / '),
  });
});
