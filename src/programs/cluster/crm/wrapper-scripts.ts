import type { Process, Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';

/** Runs another tool in this process, with other arguments and streams. */
export function runAs(
  process: Process,
  program: Program,
  argv: readonly string[],
  overrides: Partial<Process> = {},
): Promise<number> {
  const other: Partial<Record<string | symbol, unknown>> = { ...overrides, argv };
  // All but those belongs to the process itself, whose methods work on nothing else.
  const stand = new Proxy(process, {
    get(target, key) {
      if (Object.hasOwn(other, key)) return other[key];
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  return program(stand);
}

/** Runs another tool and keeps what it prints. */
export async function captureAs(process: Process, program: Program, argv: readonly string[]) {
  let stdout = '';
  let stderr = '';
  const sink = (add: (text: string) => void) => ({ isTerminal: false, write: async (text: string) => add(text) });
  const status = await runAs(process, program, argv, {
    stdout: sink((text) => {
      stdout += text;
    }),
    stderr: sink((text) => {
      stderr += text;
    }),
  });
  return { status, stdout, stderr };
}

export const STANDBY = optionList(
  '--help',
  '--version',
  harmless('-V, --verbose'),
  '-q, -Q, --quiet',
  harmless('-G, --query, --get-value'),
  '-v, --update, --attr-value=VALUE',
  '-D, --delete, --delete-attr',
  '-N, -U, --node, --uname, --node-uname=VALUE',
  '-l, --lifetime=VALUE',
  '-i, --id=VALUE',
  'inhibit: -!, --inhibit-policy-engine',
);
