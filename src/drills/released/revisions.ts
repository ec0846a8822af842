/** Reads which drill stored work was done in. Earlier goals are rebuilt only for their hash, and grade nothing. */
import { withChanges } from '../../lab/format/changes';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import type { LabFile } from '../../lab/format/schema';
import { readAnswerKey } from '../answer-key';
import type { Cause } from '../cause';
import { codeOf, drillOfCode } from '../code';
import type { Drill } from '../drill';
import { drillLab } from '../drill-lab';
import { drillOfSet, readSet, setOfStudent } from '../drill-set';
import { existedIn } from '../edition';
import { setupOf } from '../history';
import { SET_FILE, TASK_KEY } from '../lab-files';
import { builtInCauses } from '../library';
import { withOwnCauses } from '../read-cause';
import type { Site } from '../site';
import { definitionsOf, FIRST_RELEASE, RELEASES } from './definitions';
import { firstExamOf, onFirstStart } from './first-release';
import { withoutLabels } from './without-labels';

export interface ReleasedDrill {
  readonly release: string;
  /** The hash that the release's results name. */
  readonly revision: string;
  /** Today's goals and test, on the release's start. */
  readonly files: LabFiles;
}

/** The forms that earlier releases gave the drill in `files`, newest first; of a set, that of the student with this seed. Throws LabError. */
export function* releasedDrills(files: LabFiles, studentSeed?: number): Generator<ReleasedDrill> {
  if (TASK_KEY in files) return;

  const { id } = readLab(null, files);
  const set = SET_FILE in files ? readSet(files) : null;
  const code = set
    ? codeOf(drillOfSet(studentSeed === undefined ? set : setOfStudent(set, studentSeed)))
    : (readAnswerKey(files)?.code ?? '');
  for (const release of RELEASES) {
    const { edition, causes } = definitionsOf(release);
    // An instructor's cause may have a name that a later edition took.
    const builtIn = causes.filter((cause) => existedIn(set?.edition ?? edition, cause));
    const drill = drillOfCode(withOwnCauses(builtIn, set?.causes ?? {}), code);
    if (!drill || !existedIn(edition, set ?? { edition: drill.codeEdition })) return;

    yield { release, revision: releasedRevision(release, drill, id), files: releasedLab(release, drill, id) };
  }
}

/** The drill's causes must be those of the release. */
export function releasedRevision(release: string, drill: Drill, id: string): string {
  const files = onStartOf(release, drill, id, (current, site) => {
    const lab = definitionsOf(release).labChanges.reduce<LabFile>(withChanges, current);
    return release === FIRST_RELEASE ? { ...lab, exam: firstExamOf(drill, site) } : lab;
  });
  return labRevision(files);
}

function releasedLab(release: string, drill: Drill, id: string): LabFiles {
  const [lead, ...others] = drill.causes;
  const cured = (cause: Cause) => (definitionsOf(release).causes.includes(cause) ? withTodaysCure(cause) : cause);
  const causes: Drill['causes'] = [cured(lead), ...others.map(cured)];
  // The first release's start has no approved changes that a goal could guard.
  return onStartOf(release, { ...drill, causes, ...(release === FIRST_RELEASE && { isPlain: true }) }, id);
}

/** The test of several causes types their cures, in an order that follows from what they break and need. */
function withTodaysCure(cause: Cause): Cause {
  const { cure, breaks, needs } = builtInCauses().find(({ id }) => id === cause.id) ?? cause;
  return { ...cause, cure, breaks, needs };
}

function onStartOf(release: string, drill: Drill, id: string, adapt = (lab: LabFile, _site: Site) => lab): LabFiles {
  const { scripts } = definitionsOf(release);
  const files = drillLab(drill, id, (current, site) => {
    const lab = adapt(current, site);
    return release === FIRST_RELEASE
      ? onFirstStart(lab, drill, site, scripts)
      : { lab, setup: setupOf(drill, site, scripts) };
  });
  return drill.causes.some(({ enforcesLabels }) => enforcesLabels) ? files : withoutLabels(files);
}
