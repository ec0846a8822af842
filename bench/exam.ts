// `node tools/run.mjs bench/exam.ts [--seconds N] [--students N] [--browsers N] [--baseline CHECKOUT]`: the server draws a class's
// papers, and the class begins within one minute. It types for N seconds by itself, and N more while other sittings are graded.
// Then the server is killed. It runs on loopback, and needs a built page, and Linux for the peak of memory.

import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { clientOf, startClassServer } from '../e2e/class-server';
import { RECORD } from '../src/classroom/grades/keys';
import { HEARTBEAT_MS, type Member, POLL_MS, SEND_MS } from '../src/classroom/live/protocol';
import { openClassFile } from '../src/classroom/server/database';
import { ClassStore } from '../src/classroom/server/store';
import { newExamKeys, secretExam } from '../src/classroom/sittings/new-exam';
import { SittingSender } from '../src/classroom/sittings/sender';
import { EXAM_MINUTES } from '../src/drills/tasks/code';
import type { JournalEntry } from '../src/engine/replay/journal';
import { handOut, waitInBrowser, waitsInRelease } from './exam/first-prompt';
import { lightClient } from './exam/light-client';
import { peakMegabytes } from './exam/memory';
import { lastRelease } from './last-release';
import { median } from './page/median';
import { launchBrowser } from './page/site';
import { report } from './report';

const EXAM = newExamKeys();
const LINE = 'pcs resource update web op monitor interval=20s\r';
const ARRIVAL_MS = 60_000;
/** So many for each typing student hand in an empty paper halfway through. Each is set up, restarted and checked. */
const EARLY_FINISHERS = 0.3;
/** The script types 4.2 a second. A computer that is too busy for that would measure a lighter load. */
const KEYS_PER_SECOND_MIN = 3.7;
const DELAY_MS_MAX = 200;
const MEMORY_MB_MAX = 2_000;
/** A drawing process ends after ten idle seconds, and its peak with it. */
const MEMORY_SAMPLE_MS = 5_000;

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '30' },
    students: { type: 'string', default: '200' },
    browsers: { type: 'string', default: '3' },
    baseline: { type: 'string' },
  },
  allowPositionals: true,
});
const finisherCount = Math.ceil(EARLY_FINISHERS * Number(values.students));
const baseline = values.baseline ?? lastRelease();
const browser = await launchBrowser();
const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
const path = join(folder, 'exam.db');
const server = await startClassServer(path);
const instructor = clientOf(server.instructor);
let isOver = false;
let peak = 0;

interface Key {
  readonly pressedAt: number;
  acknowledgedAt?: number;
}

async function every(ms: number, step: () => Promise<unknown>): Promise<void> {
  for (await sleep(randomInt(ms)); !isOver; await sleep(ms)) await Promise.allSettled([step()]);
}

async function sit({ id, code }: Member) {
  const askedAt = performance.now();
  const client = lightClient(server.students, code);
  const keys: Key[] = [];
  const onChange = () => {
    for (const key of keys.slice(0, sender.received)) key.acknowledgedAt ??= performance.now();
  };
  const storage = { all: async () => [], put: async () => {}, delete: async () => {} };
  const { sender } = await SittingSender.open(
    { server: client, student: id, storage, onChange },
    { lab: EXAM.id, number: 1 },
  );
  return { client, sender, keys, waitedMs: Math.round(performance.now() - askedAt) };
}

type Student = Awaited<ReturnType<typeof sit>>;

/** Five keys a second, and two seconds to read each command's output. */
async function type({ sender, keys }: Student): Promise<void> {
  await sleep(randomInt(1_000));
  for (let at = randomInt(LINE.length); !isOver; at++) {
    const data = LINE.charAt(at % LINE.length);
    const time = Math.round(performance.now());
    const entry: JournalEntry = {
      branch: 0,
      kept: keys.length,
      input: [{ time, deed: { kind: 'keys', terminal: 0, data } }],
      end: { time },
    };
    keys.push({ pressedAt: performance.now() });

    await sender.add([entry]);
    void sender.tick();
    await sleep(data === '\r' ? 2_000 : randomInt(80, 320));
  }
}

/** A delay runs from the key press until the page knows that the key is on the server's disk. */
function reportDelays(phase: string, students: readonly Student[], from: number, to: number): void {
  const delays = students
    .flatMap(({ keys }) => keys.filter(({ pressedAt }) => pressedAt >= from && pressedAt < to))
    .map(({ pressedAt, acknowledgedAt = Infinity }) => Math.round(acknowledgedAt - pressedAt))
    .sort((a, b) => a - b);
  const pace = (1000 * delays.length) / (to - from) / students.length;
  const at = (share: number) => Number(delays[Math.ceil(share * delays.length) - 1]);

  report([
    { name: `${phase}: each student's pace`, unit: 'keys/s', value: pace, goal: KEYS_PER_SECOND_MIN, atLeast: true },
    { name: `${phase}: until the median key is acknowledged`, unit: 'ms', value: at(0.5) },
    { name: `${phase}: until 95 % of ${delays.length} keys are`, unit: 'ms', value: at(0.95), goal: DELAY_MS_MAX },
    { name: `${phase}: until the slowest is`, unit: 'ms', value: at(1) },
  ]);
}

function noteMemory(): void {
  peak = Math.max(peak, peakMegabytes(Number(server.pid)));
}

async function enrol(role: string, count: number): Promise<Member[]> {
  const members: Member[] = [];
  while (members.length < count) members.push(await clientOf(server.students).join(`${role} ${members.length}`));
  return members;
}

async function drawPapers(): Promise<void> {
  const began = performance.now();
  await handOut(instructor, EXAM.id, secretExam(EXAM, { minutes: EXAM_MINUTES.usual, skills: [] }));

  for (;;) {
    await sleep(1_000);
    noteMemory();

    const papers = (await instructor.examsOverview()).exams[0]?.papers;
    if (!papers || papers.failure) throw new Error(`no papers are drawn: ${papers?.failure}`);
    if (papers.ready < papers.of) continue;

    process.stdout.write(`${papers.of} papers drawn ahead in ${Math.round((performance.now() - began) / 1000)} s\n`);
    return;
  }
}

/** Only a few students have a browser. The others' wait is their own request, plus the whole wait of such a student. */
function reportWaits(students: readonly Student[], inBrowsers: number[], before: number[]): void {
  const requests = students.map(({ waitedMs }) => waitedMs).sort((a, b) => a - b);
  const request = Number(requests[Math.ceil(0.95 * requests.length) - 1]);
  const wait = request + median(inBrowsers);

  console.log(`request: ${request} ms; browsers: ${inBrowsers.join(', ')} ms`);
  report([
    { name: 'until a student has their paper, alone in the last release', unit: 'ms', value: median(before) },
    { name: `until 95 % of ${students.length} students have theirs`, unit: 'ms', value: wait, goal: median(before) },
  ]);
}

async function reportClassFile(students: readonly Student[]): Promise<void> {
  const file = openClassFile(path);
  const store = new ClassStore(file);
  const { sittings } = store;
  const short = students.filter(
    ({ sender }) => sittings.work(sittings.get(sender.sitting.id)).entries.length < sender.received,
  );
  const graded = store.entriesAfter(0).filter(({ key }) => key.startsWith(RECORD) && key.endsWith('/confirmed')).length;
  file.close();

  report([
    { name: `of ${finisherCount} ended, graded meanwhile`, unit: 'sittings', value: graded, goal: 1, atLeast: true },
    { name: 'lacking acknowledged input after a kill', unit: 'sittings', value: short.length, limit: 0 },
  ]);
}

try {
  const typists = await enrol('Student', Number(values.students));
  const early = await enrol('Finisher', finisherCount);
  const browsing = await enrol('Browser', Number(values.browsers));
  await drawPapers();

  // Drawing takes many minutes, in which the machine's speed may change.
  const before = await waitsInRelease(browser, baseline, join(folder, 'released.db'), Number(values.browsers));
  const finishers = await Promise.all(early.map(sit));
  const running = [
    every(POLL_MS, instructor.view),
    every(2 * POLL_MS, instructor.examsOverview),
    every(MEMORY_SAMPLE_MS, async () => noteMemory()),
  ];
  const arriving = typists.map(async (member) => {
    await sleep(randomInt(ARRIVAL_MS));
    const student = await sit(member);
    running.push(
      type(student),
      every(SEND_MS, () => student.sender.tick()),
      every(HEARTBEAT_MS, () => student.client.report({})),
    );
    return student;
  });

  const inBrowsers: number[] = [];
  await sleep(ARRIVAL_MS / 3);
  for (const { code } of browsing) inBrowsers.push(await waitInBrowser(browser, server.students, code));
  const students = await Promise.all(arriving);
  reportWaits(students, inBrowsers, before);

  const start = performance.now();
  await sleep(Number(values.seconds) * 1000);

  const half = performance.now();
  for (const { sender } of finishers) running.push(sender.add([], true).then(() => sender.tick()));
  await sleep(Number(values.seconds) * 1000);

  const end = performance.now();
  // The last keys get their answers while typing goes on.
  await sleep(3_000);
  noteMemory();
  await server.kill();
  isOver = true;
  await Promise.all(running);

  reportDelays('typing', students, start, half);
  reportDelays('typing and grading', students, half, end);
  report([{ name: 'peak memory of the server and its child processes', unit: 'MB', value: peak, goal: MEMORY_MB_MAX }]);
  await reportClassFile(students);
  process.stdout.write(`load average: ${loadavg()[0]}\n`);
} finally {
  isOver = true;
  await server.kill();
  await browser.close();
  rmSync(folder, { recursive: true });
}
