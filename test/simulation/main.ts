// `npm run fuzz -- [NAME…] [--minutes N] [--seed N] [--rounds N]` runs the random searches with fresh seeds until the time is up.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { SEARCHES, type SearchName } from './searches';

const USAGE = `Usage: npm run fuzz -- [${Object.keys(SEARCHES).join('|')}]… [--minutes N] [--seed N] [--rounds N]`;

function readOptions() {
  const text = { type: 'string' } as const;
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { minutes: text, seed: text, rounds: text },
    });
    const unknown = positionals.find((name) => !Object.hasOwn(SEARCHES, name));
    if (unknown !== undefined) throw new Error(`there is no search "${unknown}"`);
    const minutes = Number(values.minutes ?? (values.rounds ? Number.POSITIVE_INFINITY : 10));
    const seed = Number(values.seed ?? randomInt(2 ** 30));
    const rounds = Number(values.rounds ?? Number.POSITIVE_INFINITY);
    if (!(minutes > 0 && rounds > 0 && Number.isInteger(seed)))
      throw new Error('--minutes and --rounds take a positive number, --seed a whole number');
    return {
      names: (positionals.length > 0 ? positionals : Object.keys(SEARCHES)) as SearchName[],
      minutes,
      seed,
      rounds,
    };
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    return process.exit(2);
  }
}

/** The messages of an error and its causes, with the stack of the innermost. */
function explain(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? (error.stack ?? error.message) : `${error.message}\n${explain(error.cause)}`;
}

const { names, minutes, seed, rounds } = readOptions();
const deadline = Date.now() + minutes * 60_000;
console.log(`Searching ${names.join(', ')} from seed ${seed}`);
let round = 0;
let failures = 0;
for (; round < rounds && Date.now() < deadline; round++) {
  for (const name of names) {
    try {
      await SEARCHES[name](seed + round);
    } catch (error) {
      failures++;
      console.log(`\nFAIL ${explain(error)}\nReproduce: npm run fuzz -- ${name} --seed ${seed + round} --rounds 1`);
    }
  }
}
const { user, system } = process.cpuUsage();
console.log(
  `${round} rounds, ${failures} failed, ${((user + system) / 1e6 / round).toFixed(2)} processor seconds a round`,
);
process.exitCode = failures > 0 ? 1 : 0;
