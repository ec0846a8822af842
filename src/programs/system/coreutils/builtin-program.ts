import type { Program } from '../../../shell/process';

/** Programs that are there although the shell has a builtin of that name: what xargs, find and env run. */
export const builtin =
  (name: string): Program =>
  async (process) =>
    process.run(['bash', '-c', `${name} "$@"`, name, ...process.argv.slice(1)]);
