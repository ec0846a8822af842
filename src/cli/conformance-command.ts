import { existsSync } from 'node:fs';
import { AREA_NAMES, AREAS_WITH_TOOLS, areaRunner, canReplayWith } from '../conformance/areas';
import type { ConformanceResult } from '../conformance/recording';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { chosenTools, TOOLS_OPTION } from './tools-option';

/** `quorate conformance`: prints failures, then one line of JSON with the count. */
export async function conformanceCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    ...TOOLS_OPTION,
    data: { type: 'string' },
    json: { type: 'boolean', default: false },
    failures: { type: 'string', default: '0' },
    filter: { type: 'string', multiple: true },
    'no-aids': { type: 'boolean', default: false },
  });
  const [name] = positionals;
  const load = name === undefined ? undefined : areaRunner(name);
  if (!load || positionals.length > 1) throw new CliError(`conformance takes one area of: ${AREA_NAMES.join(', ')}`);
  if (values.data === undefined) throw new CliError('conformance needs --data DIR');
  if (!existsSync(values.data)) throw new CliError(`there is no folder ${values.data}`);
  const tools = chosenTools(values);
  if (!canReplayWith(name as string, tools))
    throw new CliError(`--tools current goes with the areas ${AREAS_WITH_TOOLS.join(', ')}`);
  const run = await load();
  const results: ConformanceResult[] = [];
  for (const filter of values.filter ?? [undefined])
    results.push(await run(values.data, { filter, aids: !values['no-aids'], tools }));
  const shown = results.flatMap(({ failures }) => failures).slice(0, Number(values.failures));
  for (const failure of shown) {
    process.stdout.write(
      values.json ? `${JSON.stringify(failure)}\n` : `FAIL ${failure.id}\n${failure.detail.replace(/^/gm, '    ')}\n`,
    );
  }
  const sum = (key: 'passed' | 'total') => results.reduce((count, result) => count + result[key], 0);
  process.stdout.write(`${JSON.stringify({ area: results[0]?.area, passed: sum('passed'), total: sum('total') })}\n`);
  return 0;
}
