import type { Plugin } from 'vite';
import { makeWorlds } from './worlds.ts';

const STEPS = 4;

/** Prints each step of the build as it ends, in place of Vite's list of 800 files. */
export function progress(workers: () => Promise<unknown>): Plugin {
  let began = 0;
  let done = 0;
  const report = (step: string) =>
    console.error(`  [${++done}/${STEPS}] ${step} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  // The plugins that need these results report their failures.
  const watch = (work: Promise<unknown>, step: string) =>
    work.then(
      () => report(step),
      () => {},
    );
  return {
    name: 'quorate-progress',
    apply: 'build',
    config: ({ logLevel = 'warn' }) => ({ logLevel }),
    buildStart() {
      [began, done] = [Date.now(), 0];
      console.error('Building Quorate...');
      void watch(workers(), 'bundled the simulator');
      void watch(makeWorlds(), 'made the start worlds');
    },
    generateBundle: { order: 'pre', handler: () => report('bundled the pages') },
    writeBundle: () => report('wrote the site'),
  };
}
