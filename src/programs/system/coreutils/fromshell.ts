import type { Program } from '../../../shell/process';

/** Programs that are there although the shell has a builtin of that name: what xargs, find and env run. */
const builtin =
  (name: string): Program =>
  async (process) =>
    process.run(['bash', '-c', `${name} "$@"`, name, ...process.argv.slice(1)]);

export const test = builtin('test');
export const bracket = builtin('[');
export const printf = builtin('printf');
