import type { LabFiles } from '../lab/format/files';
import { LabError, problemIn } from '../lab/format/problem';
import { drillOfCode } from './code';
import { drillLab } from './drill-lab';
import { parseSet, setLab } from './drill-set';
import { builtInCauses } from './library';
import { CAUSES } from './mistakes';
import { ANY, codeOfSet } from './set-code';

/** The lab that `#drill=CODE` names: one drill, or a set. Throws LabError. */
export function labOfCode(written: string): LabFiles {
  // Punctuation may follow a link in a message.
  const code = written.toLowerCase().replace(/[^a-z0-9]+$/, '');
  const [kind, edition, seed, ...wishes] = code.split('-');
  const [topic, difficulty] = wishes.map((wish) => (wish === ANY ? undefined : wish));
  const set = kind === 'set' && parseSet({ edition: Number(edition), seed: Number(seed), topic, difficulty });
  if (set && codeOfSet(set) === code) return setLab(set, `drill-${code}`);
  const drill = drillOfCode(builtInCauses(), code);
  if (!drill) throw new LabError([problemIn('#drill', CAUSES.code(code))]);
  return drillLab(drill);
}
