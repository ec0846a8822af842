/** Changes that keep a subcommand and alter a part of it. */
import { type Command, isRouter, type Route, type Run } from '../../router';

function ofCommand(change: (original: Command) => Command): (original: Route) => Route {
  return (original) => {
    if (isRouter(original)) throw new Error('expected a pcs command, found a group of commands');
    return change(original);
  };
}

/** Adds and removes options, each list separated by spaces. */
export function withOptions(added: string, removed = '') {
  return ofCommand(({ run, options }) => ({
    run,
    options:
      options === 'any'
        ? options
        : [...options, ...added.split(' ')].filter((name) => name !== '' && !removed.split(' ').includes(name)),
  }));
}

/** Wraps what the command does, for example to warn first or to rewrite its arguments. */
export function around(wrap: (run: Run) => Run) {
  return ofCommand(({ run, options }) => ({ run: wrap(run), options }));
}
