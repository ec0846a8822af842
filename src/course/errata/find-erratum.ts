import { recover } from '../../kernel/expected-errors';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import type { Outcome } from '../../shell/tty';
import { PatternLimitError } from '../../text/regex/limit';
import type { World } from '../../world/world';
import { allSucceed } from './conditions';
import { type Erratum, filledIn, type KindNote, type Line, type Note, normalize, noteOf } from './erratum';
import { findKind } from './kinds/find-kind';

const COLOURS = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;

/** The note on a line that ended in `world`. An erratum for one slide knows more than a kind of mistake, so it comes first. */
export async function findErratum(errata: readonly Erratum[], outcome: Outcome, world: World): Promise<Note | null> {
  const plain = { ...outcome, output: outcome.output.replace(COLOURS, '') };
  const note = (await findListed(errata, plain, world)) ?? (await findKind(plain, world));
  if (!note) return null;

  const fix: Line[] = [];
  for (const each of note.fix) fix.push({ ...each, command: await respell(each.command, world.tools) });
  return { ...note, fix };
}

const undecided = ({ id }: Erratum): KindNote => ({
  id: 'pattern-limit',
  title: { ko: '정오표를 확인하지 못했습니다', en: "An erratum couldn't be checked" },
  why: {
    ko: `${id} 항목의 정규식이 백트래킹 한도를 넘어, 이 명령에 해당하는지 알 수 없습니다.`,
    en: `The regular expression of ${id} exceeded the backtracking limit, so it is unknown whether it applies here.`,
  },
  fix: [],
});

/** The first erratum whose command, output and conditions all fit. */
async function findListed(
  errata: readonly Erratum[],
  { line, machine, status, output }: Outcome,
  world: World,
): Promise<Note | null> {
  const typed = { machine, command: line };
  for (const erratum of errata) {
    const hasStatus = erratum.status === undefined ? status !== 0 || erratum.isLate : status === erratum.status;
    const fits = () => hasStatus && erratum.command.test(normalize(line)) && erratum.output.test(output);
    const verdict = recover(PatternLimitError, null, fits);
    if (verdict === null) return undecided(erratum);
    if (!verdict) continue;

    if (await allSucceed(filledIn(erratum.conditions, erratum, typed), world)) return noteOf(erratum, typed);
  }
  return null;
}
