// `node tools/run.mjs bench/server-grading.ts [--students N] [--command FILE]`: the class server and `quorate grade` on the same
// results, each timed from its start to the last grade.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { COMMAND, startClassServer } from '../e2e/class-server';
import { classClient } from '../src/classroom/live/client';
import type { Member } from '../src/classroom/live/protocol';
import { openClassFile } from '../src/classroom/server/database';
import { ClassStore } from '../src/classroom/server/store';
import { SLOWDOWN_MAX } from '../src/cli/bench/figure';
import { hourLongResult } from '../src/cli/bench/grade';
import { labCatalogue } from '../src/cli/labs';
import { report } from './report';

const LAB = 'lvm';
const POLL_MS = 200;
const GIVE_UP_MS = 900_000;

const { values } = parseArgs({
  options: { students: { type: 'string', default: '30' }, command: { type: 'string', default: COMMAND } },
});
const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
const path = join(folder, 'class.db');
const quorate = (...args: string[]) => execFileSync(process.execPath, [values.command, ...args]);

async function makeClass(): Promise<Member[]> {
  const lab = await labCatalogue().lab(LAB);
  const file = openClassFile(path);
  const store = new ClassStore(file);
  const members = Array.from({ length: Number(values.students) }, (_, at) => store.join(`Student ${at}`));
  for (const [at, { id }] of members.entries())
    store.addResult(id, LAB, JSON.stringify(hourLongResult(lab, at, id)), null);

  file.close();
  return members;
}

function timeCommand(): number {
  const began = performance.now();
  quorate('grade', '--class', path);
  return performance.now() - began;
}

async function timeServer(members: readonly Member[]) {
  const began = performance.now();
  const server = await startClassServer(path, '0', values.command);
  const answers: number[] = [];
  const hasGrade = async ({ code }: Member) => {
    const askedAt = performance.now();
    if (askedAt > began + GIVE_UP_MS) throw new Error('the server has not told everybody a passing grade');

    const { completed } = await classClient(server.students, code).report({});
    answers.push(performance.now() - askedAt);
    return completed.includes(LAB);
  };

  try {
    for (const member of members) while (!(await hasGrade(member))) await sleep(POLL_MS);
    return { ms: performance.now() - began, answers: answers.sort((a, b) => a - b) };
  } finally {
    await server.kill();
  }
}

try {
  const members = await makeClass();
  // A checkout bundles the command on its first use.
  quorate('--version');

  const commandMs = timeCommand();
  const { ms, answers } = await timeServer(members);
  report([
    { name: `quorate grade, ${members.length} results of an hour each`, unit: 's', value: commandMs / 1000 },
    { name: 'the class server', unit: 's', value: ms / 1000 },
    { name: 'the class server', unit: '× quorate grade', value: ms / commandMs, goal: SLOWDOWN_MAX },
    {
      name: '95 % of its answers meanwhile',
      unit: 'ms',
      value: answers[Math.floor(0.95 * answers.length)] ?? Number.NaN,
      goal: 200,
    },
  ]);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
