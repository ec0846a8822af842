import { readFileSync } from 'node:fs';
import { listFiles, listFolder } from '../folders';

const CASES = 'test/cases/grading';

/** The most valuable first, so that a recording that is cut short has those. */
const KINDS = [
  /^labs\/[^/]+\/solution\.sh$/,
  /^labs\/[^/]+\/(solution-|right\/).*\.sh$/,
  /^labs\/[^/]+\/wrong\/.*\.sh$/,
  /^test\/.*\.right\..*\.sh$/,
  /^test\/.*\.(wrong|slip)\..*\.sh$/,
];

export interface AttemptScript {
  readonly lab: string;
  readonly path: string;
  readonly text: string;
}

/** Every solution of the course's labs, and every right or wrong attempt at one. */
export function attemptScripts(): AttemptScript[] {
  const own = listFiles('labs').map((file) => ({ lab: file.replace(/\/.*/, ''), path: `labs/${file}` }));
  const cases = listFolder(CASES).map((file) => ({ lab: file.replace(/\..*/, ''), path: `${CASES}/${file}` }));

  return KINDS.flatMap((kind) => [...own, ...cases].filter(({ path }) => kind.test(path))).map((script) => ({
    ...script,
    text: readFileSync(script.path, 'utf8'),
  }));
}
