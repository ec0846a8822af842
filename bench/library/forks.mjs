// Needs `--expose-gc`. Prints its measurements as JSON.
import { Cluster } from 'quorate';

const FORKS = 1000;
/** The first forks load and compile code, which stays. */
const WARM_UP_FORKS = 100;

const createStart = performance.now();
const cluster = await Cluster.create({ world: 'after-practice-trio' });
const createMs = performance.now() - createStart;

let slowestForkMs = 0;

/** Each fork is used before it is dropped, so that it has state of its own to leak. */
async function heapAfterForks(count) {
  for (let number = 0; number < count; number++) {
    const start = performance.now();
    const copy = await cluster.fork();
    slowestForkMs = Math.max(slowestForkMs, performance.now() - start);

    await copy.run('node1', `echo ${number} > /tmp/number`);
    await copy.wait(10);
  }

  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

const heapBefore = await heapAfterForks(WARM_UP_FORKS);
const heapAfter = await heapAfterForks(FORKS);
console.log(JSON.stringify({ createMs, slowestForkMs, heapBefore, heapAfter }));
