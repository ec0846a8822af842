import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Check, Execution, Tally } from '../check';
import { type Baseline, changesOf, updated } from './baseline';
import type { Results, Suite } from './suite';

/** `update` records cases that were won or added; `accept` records losses too. */
export type Mode = 'compare' | 'update' | 'accept';

const SHOWN_MAX = 20;

/** A check for each suite, which fails if a case of its baseline has been lost. There are none without the shared folder. */
export function ratchetChecks(
  suites: readonly Suite[],
  shared: string,
  mode: Mode,
  baselines = 'test/conformance/baseline',
): Check[] {
  if (!existsSync(shared)) return [];
  return suites.map(({ covers, read, ...suite }) => {
    const name = `ratchet ${suite.name}`;
    const missing = covers.find((path) => !existsSync(join(shared, path)));
    return {
      needs: ['command'],
      ...suite,
      name,
      unavailable: missing ? `../shared/${missing} is not here` : suite.unavailable,
      judge: ({ stdout, output }: Execution) => {
        let results: Results;
        try {
          results = read(stdout);
        } catch (error) {
          return { passed: 0, failed: 1, text: `${output}\nThe runner did not finish: ${error}\n` };
        }
        return judge(results, join(baselines, `${suite.name}.json`), mode, `npm test -- --update "${name}"`);
      },
    };
  });
}

function judge(results: Results, file: string, mode: Mode, updateCommand: string): Tally {
  const { total, failures } = results;
  let baseline: Baseline | undefined = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  if (mode !== 'compare') {
    baseline = updated(baseline, results, mode === 'accept');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${JSON.stringify(baseline, null, 2)}\n`);
  }
  const figure = `${total - failures.size} of ${total} cases pass`;
  if (!baseline)
    return {
      passed: 0,
      failed: 1,
      text: `${figure}\n`,
      notes: [`it has no baseline; record one with: ${updateCommand}`],
    };
  const { lost, won, added, unexplained } = changesOf(baseline, results);
  const known = [...failures.keys()].filter((name) => !lost.includes(name) && !added.includes(name));
  const holds = lost.length === 0 && unexplained.length === 0;
  return {
    passed: holds ? 1 : 0,
    failed: holds ? 0 : 1,
    text: [
      figure,
      ...list(`known failures (${file})`, known),
      ...lost.slice(0, SHOWN_MAX).map((name) => `LOST ${name}\n${indented(failures.get(name) ?? 'did not run')}`),
      '',
    ].join('\n'),
    notes: [
      ...list('passed before and fail now', lost),
      ...list(`need a reason in ${file}`, unexplained),
      ...list('pass now', won),
      ...list(
        'new',
        added.map((name) => (failures.has(name) ? `${name} (fails)` : name)),
      ),
      ...(won.length + added.length > 0 ? [`to record that: ${updateCommand}`] : []),
    ],
  };
}

function list(label: string, names: readonly string[]): string[] {
  const more = names.length > SHOWN_MAX ? ` and ${names.length - SHOWN_MAX} more` : '';
  return names.length > 0 ? [`${label}: ${names.slice(0, SHOWN_MAX).join(', ')}${more}`] : [];
}

const indented = (detail: string) => detail.split('\n').slice(0, SHOWN_MAX).join('\n').replace(/^/gm, '    ');
