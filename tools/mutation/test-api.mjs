// Stands in for `vitest` in the bundle: collects tests as plain functions. Assertions are Vitest's own.
export { expect, vi } from 'vitest';

// `vi.useFakeTimers` reads its defaults from Vitest's worker, and there is none here.
globalThis.__vitest_worker__ ??= { config: {} };

const tests = [];
const setUps = [];
let hooks = { before: [], after: [] };

export const beforeAll = (hook) => setUps.push(hook);
export const beforeEach = (hook) => hooks.before.push(hook);
export const afterEach = (hook) => hooks.after.unshift(hook);

/** Called after each test file, so that its hooks don't reach the next. */
export function endFile() {
  hooks = { before: [], after: [] };
}

export function describe(_title, body) {
  const outer = hooks;
  hooks = { before: [...outer.before], after: [...outer.after] };
  body();
  hooks = outer;
}

export function test(title, body) {
  const { before, after } = hooks;
  const run = async () => {
    try {
      for (const hook of before) await hook();
      await body();
    } finally {
      for (const hook of after) await hook();
    }
  };
  tests.push({ id: String(tests.length), name: title, run });
}

for (const define of [describe, test])
  define.each = (rows) => (title, body) => {
    for (const row of rows) define(title, () => (rows.every(Array.isArray) ? body(...row) : body(row)));
  };

/** @alias */
export const it = test;

/** Runs every `beforeAll`, and returns the tests. */
export async function collect() {
  for (const hook of setUps) await hook();
  return tests;
}
