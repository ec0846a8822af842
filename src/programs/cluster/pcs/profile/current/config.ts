/** `pcs config` and its checkpoints, which leave out what is empty. */
import type { Element } from '../../../../../world/xml';
import { alertLines, alerts } from '../../alert';
import { comparedCheckpoints, linesOf, printDifference, view } from '../../checkpoint';
import { show } from '../../config';
import { idLabel } from '../../constraint/rule';
import type { Pcs } from '../../context';
import { type Kind, setsLines, setsOf } from '../../defaults/defaults';
import { PcsError } from '../../errors';
import { allLines } from '../../resource/show';
import { command, PcsUsageError } from '../../router';
import { tagLines } from '../../tag';
import type { CommandChanges } from '../changes';
import { constraintsToList, KINDS } from './constraints/kinds';
import { listLines } from './constraints/text';
import { titled } from './output-format';
import { propertyLines } from './properties';
import { withCompactDates } from './rule-export';

export const alertSection = (cib: Element): string[] => (alerts(cib).length > 0 ? ['Alerts:', ...alertLines(cib)] : []);

function configLines(pcs: Pcs, cib: Element): string[] {
  const defaults = (kind: Kind) =>
    setsLines(setsOf(cib, kind).map(withCompactDates), {
      all: true,
      ids: idLabel(true, ' '),
      pairIds: true,
      now: null,
    });
  const sections = [
    titled('Resources:', allLines(pcs, cib, false)),
    titled('Stonith Devices:', allLines(pcs, cib, true)),
    titled('Fencing Levels:', pcs.profile.stonith.levelLines(cib)),
    listLines(constraintsToList(cib, KINDS, pcs.now), { ids: true, now: pcs.now }),
    alertSection(cib),
    titled('Resources Defaults:', defaults('rsc')),
    titled('Operations Defaults:', defaults('op')),
    propertyLines(cib),
    titled('Tags:', tagLines(cib), ' '),
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, at) => (at === 0 ? lines : ['', ...lines]));
}

async function diff(pcs: Pcs, args: string[]): Promise<void> {
  const numbers = comparedCheckpoints(args);
  const texts: string[][] = [];
  const problems: string[] = [];
  for (const number of numbers) {
    try {
      texts.push(await linesOf(pcs, number, `unable to read checkpoint '${number}'`, configLines));
    } catch (failure) {
      if (!(failure instanceof PcsError)) throw failure;
      problems.push(failure.message);
    }
  }
  const [before, after] = texts;
  if (!before || !after) throw new PcsError(problems.join('\n'));
  printDifference(pcs, numbers, before, after);
}

export const configCommands: CommandChanges = {
  'config show': command('--corosync_conf -f', async (pcs, args) => {
    if (args.length > 0) throw new PcsUsageError();
    // Without a CIB nothing is printed, not even the cluster's name.
    await pcs.cib();
    await show(pcs, args, configLines);
  }),
  'config checkpoint view': command('', (pcs, args) => view(pcs, args, configLines)),
  'config checkpoint diff': command('', diff),
};
