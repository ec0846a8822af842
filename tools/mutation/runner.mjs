// A test runner for Stryker that loads the bundled tests once and switches mutants between runs. Stryker's own runner for Vitest
// imports the sources again for each mutant, which takes seconds where the tests take milliseconds.
import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { declareFactoryPlugin, PluginKind } from '@stryker-mutator/api/plugin';
import { DryRunStatus, determineHitLimitReached, MutantRunStatus, TestStatus } from '@stryker-mutator/api/test-runner';

/** These tests use no real timers, so one that is still waiting after so many turns of the event loop waits for ever. */
const TURNS_MAX = 1000;
const SET_UP = 'set-up';

/** What the instrumented code reads and writes. */
const state = {};

let copies = 0;

/** Imports a new copy of the bundle. A mutant is active while its modules are evaluated, if given, but never during `beforeAll`. */
async function load(mutant) {
  globalThis.__stryker__ = Object.assign(state, {
    activeMutant: mutant,
    currentTestId: undefined,
    hitCount: undefined,
  });
  const { collect } = await import(`${pathToFileURL(resolve('bundled/tests.js'))}?${++copies}`);
  Object.assign(state, { activeMutant: undefined, currentTestId: SET_UP });
  return collect();
}

/** Why a test fails, or null. */
async function failureOf({ run }) {
  let failure;
  run().then(
    () => (failure = null),
    (error) => (failure = String(error)),
  );
  for (let turn = 0; failure === undefined && turn < TURNS_MAX; turn++) await setImmediate();
  return failure === undefined ? 'the test never ends' : failure;
}

class BundleRunner {
  /** Those that caught a mutant lately come first, since they often catch its neighbours. */
  #tests;

  capabilities() {
    return { reloadEnvironment: true };
  }

  async init() {
    this.#tests = await load();
  }

  async dryRun() {
    const tests = [];
    for (const test of this.#tests) {
      state.currentTestId = test.id;
      const start = performance.now();
      const failureMessage = await failureOf(test);
      const status = failureMessage === null ? TestStatus.Success : TestStatus.Failed;
      tests.push({ id: test.id, name: test.name, status, failureMessage, timeSpentMs: performance.now() - start });
    }
    delete state.mutantCoverage.perTest[SET_UP];
    return { status: DryRunStatus.Complete, tests, mutantCoverage: state.mutantCoverage };
  }

  async mutantRun({ activeMutant, mutantActivation, testFilter, hitLimit }) {
    const killed = (failureMessage, killedBy, nrOfTests) => ({
      status: MutantRunStatus.Killed,
      failureMessage,
      killedBy,
      nrOfTests,
    });
    let tests = this.#tests;
    try {
      if (mutantActivation === 'static') tests = await load(activeMutant.id);
    } catch (error) {
      // Vitest, too, fails a test file that cannot be imported.
      return killed(String(error), [], 0);
    }
    Object.assign(state, { activeMutant: activeMutant.id, hitCount: 0, hitLimit });
    const chosen = tests.filter(({ id }) => testFilter?.includes(id) ?? true);
    for (const [at, test] of chosen.entries()) {
      const failure = await failureOf(test);
      if (failure === null) continue;
      if (determineHitLimitReached(state.hitCount, hitLimit)) return { status: MutantRunStatus.Timeout };
      tests.unshift(...tests.splice(tests.indexOf(test), 1));
      return killed(failure, [test.id], at + 1);
    }
    return { status: MutantRunStatus.Survived, nrOfTests: chosen.length };
  }
}

const createRunner = Object.assign(() => new BundleRunner(), { inject: [] });

export const strykerPlugins = [declareFactoryPlugin(PluginKind.TestRunner, 'bundle', createRunner)];
