import { DEFAULT_PATH } from '../../lookup';
import type { Invocation } from '../invocation';
import type { Builtin } from '../shell';
import { dispatch } from '../simple';
import { describeNames } from './command-lookup';

export const command: Builtin = async (shell, args, invocation) => {
  const rest = [...args];
  let path: string | null = null;
  while (rest[0]?.startsWith('-') && rest[0].length > 1) {
    const option = rest.shift() as string;
    if (option === '--') break;
    if (option === '-p') path = DEFAULT_PATH;
    else if (option === '-v' || option === '-V') {
      return describeNames(shell, rest, option === '-v' ? 'short' : 'long', 'command');
    } else {
      await shell.error(`command: ${option.slice(0, 2)}: invalid option`);
      await shell.writeError('command: usage: command [-pVv] command [arg ...]\n');
      return 2;
    }
  }
  if (rest.length === 0) return 0;
  const inner: Invocation = {
    argv: rest,
    assignments: path === null ? [] : invocation.assignments,
    declared: new Map(),
  };
  await dispatch(shell, inner, { noFunctions: true });
  return shell.status;
};
