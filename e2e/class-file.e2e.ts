import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { classClient } from '../src/classroom/live/client';
import { openClassFile } from '../src/classroom/server/database';
import { startClassServer } from './class-server';

const KILLS = 100;
const PYTHON = 'import sqlite3, sys; print(sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchone()[0])';

/** A command that takes a file and a query. */
function findNativeSqlite(): [string, ...string[]] | undefined {
  const commands: [string, ...string[]][] = [['sqlite3'], ['python3', '-c', PYTHON]];
  return commands.find(([program, ...args]) => spawnSync(program, [...args, ':memory:', 'SELECT 1']).status === 0);
}

test(`after each of ${KILLS} kills, a copy of the class file and its log has every confirmed result`, async () => {
  test.slow();
  const [program, ...args] = findNativeSqlite() ?? [''];
  test.skip(program === '', 'needs sqlite3 or python3');
  const query = async (path: string, sql: string) =>
    (await promisify(execFile)(program, [...args, path, sql])).stdout.trim();
  const file = test.info().outputPath('class.db');
  const copy = test.info().outputPath('copy.db');
  const confirmed: string[] = [];

  for (let round = 0; round < KILLS; round++) {
    const server = await startClassServer(file);
    const handInUntilKilled = async (name: string) => {
      const member = await classClient(server.students, server.students.replace(/.*=/, '')).join(name);
      for (let number = 0; ; number++) {
        const lab = `${name}-${number}`;
        const result = { quorate: 'result', name, sender: member.id, lab, run: 'x'.repeat(30_000) };
        await classClient(server.students, member.code).handIn(JSON.stringify(result));
        confirmed.push(lab);
      }
    };

    // The server is never idle, so the kills fall into its commits.
    const before = confirmed.length;
    const students = Promise.allSettled(['a', 'b', 'c'].map((letter) => handInUntilKilled(`${letter}${round}`)));
    try {
      await expect.poll(() => confirmed.length, { intervals: [10] }).toBeGreaterThan(before);
      if (round % 2 === 0) expect(Number(await query(file, 'SELECT count(*) FROM results'))).toBeGreaterThan(before);
      await sleep(round);
    } finally {
      await server.kill();
      await students;
    }

    copyFileSync(file, copy);
    if (existsSync(`${file}-wal`)) copyFileSync(`${file}-wal`, `${copy}-wal`);
    const opened = openClassFile(copy);
    const kept = new Set(opened.all('SELECT lab FROM results').map(({ lab }) => lab));
    opened.close();
    expect(await query(copy, 'PRAGMA integrity_check')).toBe('ok');
    expect(confirmed.filter((lab) => !kept.has(lab))).toEqual([]);
  }
});
