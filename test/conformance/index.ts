import { existsSync } from 'node:fs';
import { parseArguments } from '../../src/cli/arguments';
import { CliError } from '../../src/cli/cli-error';
import { chosenTools, TOOLS_OPTION } from '../../src/cli/tools-option';
import type { ConformanceOptions, ConformanceResult } from './recording';

type Runner = (data: string, options: ConformanceOptions) => Promise<ConformanceResult>;

/** Areas by name, loaded on demand. */
const areas: Record<string, () => Promise<Runner>> = {
  agents: async () => (await import('./agents')).runAgentsConformance,
  cli: async () => (await import('./cli')).runCliConformance,
  scheduler: async () => (await import('./scheduler')).runSchedulerConformance,
  host: async () => (await import('./host')).runHostConformance,
  shell: async () => (await import('./shell')).runShellConformance,
  course: async () => (await import('./course')).runCourseConformance,
  cluster: async () => (await import('./cluster')).runClusterConformance,
  troubles: async () => {
    const { runClusterConformance } = await import('./cluster');
    return async (data, options) => ({ ...(await runClusterConformance(data, options)), area: 'troubles' });
  },
  'operations-current': async () => {
    const { runClusterConformance } = await import('./cluster');
    return async (data, options) => ({
      ...(await runClusterConformance(data, { ...options, tools: 'current' })),
      area: 'operations-current',
    });
  },
  rehearsal: async () => (await import('./rehearsal')).runRehearsalConformance,
  faults: async () => (await import('./faults')).runFaultConformance,
  pcs: async () => {
    const { runPcsConformance } = await import('./pcs');
    return (data, options) => runPcsConformance('pcs', data, options);
  },
  'pcs-course': async () => {
    const { runPcsConformance } = await import('./pcs');
    return (data, options) => runPcsConformance('pcs-course', data, options);
  },
  'pcs-course-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-course'),
  'pcs-admin-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-admin'),
  'pcs-resources-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-resources'),
};

/** The areas whose replays can use either tool set. */
const AREAS_WITH_TOOLS = ['cli', 'cluster', 'faults', 'operations-current', 'pcs', 'pcs-course', 'troubles'];

/** Loads the replay of an area; undefined for an unknown area. */
export function areaRunner(name: string): (() => Promise<Runner>) | undefined {
  return Object.hasOwn(areas, name) ? areas[name] : undefined;
}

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
  if (!load || positionals.length > 1)
    throw new CliError(`conformance takes one area of: ${Object.keys(areas).join(', ')}`);
  if (values.data === undefined) throw new CliError('conformance needs --data DIR');
  if (!existsSync(values.data)) throw new CliError(`there is no folder ${values.data}`);
  const tools = chosenTools(values);
  if (tools === 'current' && !AREAS_WITH_TOOLS.includes(name as string))
    throw new CliError(`--tools current goes with the areas ${AREAS_WITH_TOOLS.join(', ')}`);
  const run = await load();
  const results: ConformanceResult[] = [];
  for (const filter of values.filter ?? [undefined])
    results.push(await run(values.data, { filter, aids: !values['no-aids'], tools }));
  const shown = results.flatMap(({ failures }) => failures).slice(0, Number(values.failures));
  for (const failure of shown) {
    process.stdout.write(
      values.json ? `${JSON.stringify(failure)}\n` : `FAIL ${failure.id}\n${indent(failure.detail)}\n`,
    );
  }
  const sum = (key: 'passed' | 'total') => results.reduce((count, result) => count + result[key], 0);
  process.stdout.write(`${JSON.stringify({ area: results[0]?.area, passed: sum('passed'), total: sum('total') })}\n`);
  return 0;
}

function indent(text: string): string {
  return text
    .split('\n')
    .map((line) => `    ${line}`)
    .join('\n');
}
