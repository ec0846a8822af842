import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Check, Execution, Tally } from '../check';
import { type Baseline, changesOf, updated } from './baseline';
import { type Results, readResults, type Suite } from './suite';

/** `update` records cases that were won; `accept` records losses too. */
export type Mode = 'compare' | 'update' | 'accept';

const SHOWN_MAX = 20;

/** A check for each suite, which fails if a case of its baseline has been lost. */
export function ratchetChecks(suites: readonly Suite[], mode: Mode, baselines = 'test/conformance/baseline'): Check[] {
  return suites.map((suite) => {
    const name = `ratchet ${suite.name}`;
    return {
      ...suite,
      name,
      needs: ['command'],
      judge: ({ stdout, output }: Execution) => {
        let results: Results;
        try {
          results = readResults(stdout);
        } catch (error) {
          return { passed: 0, failed: 1, text: `${output}\nThe replay did not finish: ${error}\n` };
        }

        return judge(results, `${baselines}/${suite.name}.json`, mode, `npm test -- --update "${name}"`);
      },
    };
  });
}

function judge(results: Results, file: string, mode: Mode, updateCommand: string): Tally {
  const { total, failures } = results;
  let baseline: Baseline = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  if (mode !== 'compare') {
    baseline = updated(baseline, results, mode === 'accept');
    writeFileSync(file, `${JSON.stringify(baseline, null, 2)}\n`);
  }

  const { lost, won, unexplained } = changesOf(baseline, results);
  const known = [...failures.keys()].filter((name) => !lost.includes(name));
  const holds = lost.length === 0 && unexplained.length === 0;
  return {
    passed: holds ? 1 : 0,
    failed: holds ? 0 : 1,
    text: [
      `${total - failures.size} of ${total} cases pass`,
      ...list(`known failures (${file})`, known),
      ...lost.slice(0, SHOWN_MAX).map((name) => `LOST ${name}\n${indented(failures.get(name) ?? '')}`),
      '',
    ].join('\n'),
    notes: [
      ...list('passed before and fail now', lost),
      ...list(`need a reason in ${file}`, unexplained),
      ...list('pass now', won),
      ...(won.length > 0 ? [`to record that: ${updateCommand}`] : []),
    ],
  };
}

function list(label: string, names: readonly string[]): string[] {
  const more = names.length > SHOWN_MAX ? ` and ${names.length - SHOWN_MAX} more` : '';
  return names.length > 0 ? [`${label}: ${names.slice(0, SHOWN_MAX).join(', ')}${more}`] : [];
}

const indented = (detail: string) => detail.split('\n').slice(0, SHOWN_MAX).join('\n').replace(/^/gm, '    ');
