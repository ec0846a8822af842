import type { Results } from './suite';

/**
 * Reads the output of a runner that begins a line for each failure, which `failure` matches with the case's name as its first group.
 * Unless it is null, `count` matches the last line, with the numbers of passed cases and of all. A name may stand for several rows.
 */
export function readRunnerOutput(
  stdout: string,
  names: readonly string[],
  failure: RegExp,
  count: RegExp | null = /^(\d+) (\d+)$/,
): Results {
  const lines = stdout.trimEnd().split('\n');
  const last = count ? count.exec(lines.pop() ?? '') : null;
  const failures = new Map<string, string>();
  let [current, failed] = ['', 0];
  for (const line of lines) {
    const name = failure.exec(line)?.[1];
    if (name !== undefined && names.includes(name)) [current, failed] = [name, failed + 1];
    else if (/^(ok|good) /.test(line)) current = '';
    if (current !== '') failures.set(current, `${failures.get(current) ?? ''}${line}\n`);
  }
  const [passed, total] = count
    ? [Number(last?.[1]), Number(last?.[2])]
    : [lines.filter((line) => line.startsWith('good ')).length, names.length];
  if (names.length === 0 || total !== names.length || passed + failed !== total)
    throw new Error(`of ${names.length} cases, it reports ${passed || 0} as passed and ${failed} as failed`);
  const distinct = [...new Set(names)];
  return { total: distinct.length, names: distinct, failures };
}
