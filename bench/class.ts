// `node tools/run.mjs bench/class.ts [--minutes N] [--kills N] [--command FILE]`: the class server under load, then under
// crashes. It needs a built page, and Linux for the peak of memory. `--command` names an installed package's bin/quorate.mjs.
import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startClassServer } from '../e2e/class-server';
import { classClient } from '../src/classroom/live/client';
import { randomId } from '../src/classroom/live/joining';
import { HEARTBEAT_MS, type Member, POLL_MS, REPORT_MS, SEND_MS } from '../src/classroom/live/protocol';
import { Outbox } from '../src/classroom/record/outbox';
import type { Part } from '../src/classroom/record/parts';
import { readClass } from '../src/cli/grade/class-inputs';
import { asTranslated } from '../src/text/translated';
import { report } from './report';

const STUDENTS = 200;
const DELAY_MS_MAX = 2_000;
const MEMORY_MB_MAX = 300;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    kills: { type: 'string', default: '20' },
    command: { type: 'string' },
  },
  allowPositionals: true,
});
const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
const clientOf = (link: string) => classClient(link, link.replace(/.*=/, ''));
const filler = (bytes: number) => randomBytes(bytes / 2).toString('hex');
const resultOf = ({ id, name }: Member) =>
  JSON.stringify({ quorate: 'result', name, sender: id, lab: randomUUID(), run: filler(30_000) });

/**
 * A delay runs from a changed verdict until the instructor's poll has it both in their status and in their record.
 * It includes the waits of both pages, but neither the student's engine nor painting.
 */
async function load(minutes: number): Promise<void> {
  const server = await startClassServer(join(folder, 'load.db'), '0', values.command);
  const end = Date.now() + minutes * 60_000;
  const unseen = new Map<string, number[]>();
  const delays: number[] = [];
  const [text, work] = [asTranslated(filler(100)), randomBytes(500_000)];
  let failures = 0;
  const every = async (ms: number, step: () => Promise<unknown>, until = end) => {
    for (let wait = randomInt(ms); Date.now() + wait < until; wait = ms) {
      await sleep(wait);
      await step().catch(() => failures++);
    }
  };
  const study = async (member: Member) => {
    const client = classClient(server.students, member.code);
    const outbox = new Outbox({ all: async () => [], put: async () => {}, delete: async () => {} });
    let changedAt = 0;
    let capturedAt = 0;
    let sentAt = 0;
    let sequence = 0;
    const add = (kind: Part['kind'], content: string | Uint8Array) =>
      outbox.add({
        sender: member.id,
        slot: kind,
        part: { kind, lab: '', device: 'bench', sequence: ++sequence, base: 0 },
        content,
      });
    unseen.set(member.id, []);
    const change = async () => {
      changedAt = Date.now();
      unseen.get(member.id)?.push(changedAt);
    };
    const capture = async () => {
      if (capturedAt === changedAt) return;
      capturedAt = changedAt;
      const summary = { activity: { id: String(changedAt), title: text } };
      await add('run', JSON.stringify({ code: `QR1.${filler(8_000)}.Q`, summary }));
    };
    const tell = async () => {
      if (changedAt < sentAt && Date.now() < sentAt + HEARTBEAT_MS) return;
      sentAt = Date.now();
      const error = { machine: 'node1', line: text.en, output: text.en, age: 0 };
      await client.report({
        activity: { id: 'lab', title: text },
        goal: { id: String(changedAt), text, reason: text, age: 0 },
        error,
      });
    };
    await Promise.all([
      every(10_000, change, end - 3 * DELAY_MS_MAX),
      every(REPORT_MS, tell),
      every(REPORT_MS, capture),
      every(SEND_MS, () => outbox.send(member.id, client, () => false)),
      every(120_000, () => outbox.add({ sender: member.id, text: resultOf(member), rank: 1 })),
      every(120_000, () => add('work', work)),
    ]);
  };
  const instructor = clientOf(server.instructor);
  let received = 0;
  const collect = async () => {
    received = (await instructor.results(received)).at(-1)?.number ?? received;
  };
  const watch = async () => {
    for (const { id, status, recorded } of (await instructor.view()).students) {
      const times = unseen.get(id) ?? [];
      const seen = Math.min(Number(status?.goal?.id), Number(recorded?.activity?.id));
      while (Number(times[0]) <= seen) delays.push(Date.now() - Number(times.shift()));
    }
  };
  try {
    const members = await Promise.all(
      Array.from({ length: STUDENTS }, (_, at) =>
        clientOf(server.students).join(`Student ${at}`, { ticket: randomId() }),
      ),
    );
    await Promise.all([...members.map(study), every(POLL_MS, watch), every(POLL_MS, collect)]);
    delays.sort((a, b) => a - b);
    const at = (share: number) => Number(delays[Math.ceil(share * delays.length) - 1]);
    const missed = [...unseen.values()].flat().length;
    const peak = (Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, 'utf8'))?.[1]) * 1024) / 1e6;
    console.log(`${STUDENTS} students, ${minutes} min: ${received} results, ${delays.length} changes`);
    report([
      { name: 'failed', unit: 'requests', value: failures, limit: 0 },
      { name: 'never seen', unit: 'changes', value: missed, limit: 0 },
      { name: 'until the median change is seen', unit: 'ms', value: at(0.5) },
      { name: 'until 99 % are seen', unit: 'ms', value: at(0.99) },
      { name: 'until the slowest is seen', unit: 'ms', value: at(1), goal: DELAY_MS_MAX },
      { name: 'peak memory of the server', unit: 'MB', value: peak, goal: MEMORY_MB_MAX },
    ]);
  } finally {
    await server.kill();
  }
}

async function crashes(kills: number): Promise<void> {
  const file = join(folder, 'crashes.db');
  const confirmed: string[] = [];
  for (let round = 0; round < kills; round++) {
    const server = await startClassServer(file, '0', values.command);
    const handInUntilKilled = async () => {
      const member = await clientOf(server.students).join(`Student ${randomId()}`);
      for (;;) {
        const text = resultOf(member);
        await classClient(server.students, member.code).handIn(text);
        confirmed.push(text);
      }
    };
    await Promise.allSettled([
      ...Array.from({ length: 4 }, handInUntilKilled),
      sleep(randomInt(1_500)).then(server.kill),
    ]);
  }
  const kept = new Set((await readClass(file)).results.map(({ text }) => text));
  const lost = confirmed.filter((text) => !kept.has(text)).length;
  report([
    { name: `confirmed between ${kills} kills`, unit: 'results', value: confirmed.length, limit: 1, atLeast: true },
    { name: 'of those, lost', unit: 'results', value: lost, limit: 0 },
  ]);
}

try {
  if (Number(values.minutes) > 0) await load(Number(values.minutes));
  if (Number(values.kills) > 0) await crashes(Number(values.kills));
} finally {
  rmSync(folder, { recursive: true });
}
