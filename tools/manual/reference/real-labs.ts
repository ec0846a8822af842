import { labCatalogue } from '../../../src/cli/labs';
import { type Play, readEntries, readPlays, recordedCheckpoints, recordedPlays } from '../../recorder/labs/plays';
import { labScenario } from '../../recorder/labs/scenario';
import { code, codes, page, table } from '../markdown';

const catalogue = labCatalogue();

/** A stand-in of more labs than this is listed with their number. */
const NAMED_LABS_MAX = 3;

const byId = (one: Play, other: Play) => one.id.localeCompare(other.id);

const idsOf = (plays: readonly Play[]) => codes(plays.map(({ id }) => id));

const countsFencings = ({ id, uncounted }: Play): boolean =>
  !uncounted && Object.values(recordedCheckpoints(id)).every(({ fencings }) => fencings);

function agreement(plays: readonly Play[]): string {
  const agreeing = plays.filter(({ differs }) => !differs);
  const atFirst = agreeing.filter(({ differedAtFirst }) => !differedAtFirst);
  return `${agreeing.length} agree with the simulator at every checkpoint, and ${atFirst.length} of them did at the first try.`;
}

function stretchRow({ id, stretch, kernels, differs }: Play): string[] {
  return [
    `${code(stretch?.from ?? '')} to ${code(stretch?.to ?? '')}`,
    kernels ? 'real kernels' : 'containers',
    String(Object.keys(recordedCheckpoints(id)).length),
    differs ? 'differs' : 'agrees',
  ];
}

function caveatRows({ id, caveat, epilogue }: Play): string[][] {
  const caveats = [caveat, epilogue && 'After the solution, only the verdicts are compared.'];
  return caveats.flatMap((text) => (text ? [[code(id), text]] : []));
}

async function standInRows(plays: readonly Play[]): Promise<string[][]> {
  const uses: { name: string; note: string; lab: string }[] = [];
  for (const play of plays) {
    const { standIns } = await labScenario(play, (id) => catalogue.lab(id));
    for (const { name, note } of standIns) if (name && note) uses.push({ name, note, lab: play.lab });
  }

  return [...Map.groupBy(uses, ({ name, note }) => `${name},${note}`)]
    .sort(([one], [other]) => one.localeCompare(other, 'en'))
    .map(([, same]) => {
      const { name = '', note = '' } = same[0] ?? {};
      const labs = [...new Set(same.map(({ lab }) => lab))];
      return [name, labs.length > NAMED_LABS_MAX ? `${labs.length} labs` : codes(labs), note];
    });
}

function unplayedRows(recorded: readonly Play[]): string[][] {
  return Object.entries(readEntries())
    .filter(([id]) => !recorded.some((play) => play.id === id))
    .sort(([one], [other]) => one.localeCompare(other))
    .map(([id, why]) => [code(id), typeof why === 'string' ? why : (why.obstacle ?? 'It has not been recorded yet.')]);
}

function unplayedAttemptRows(recorded: readonly Play[]): string[][] {
  return readPlays()
    .filter(({ id, wrong }) => wrong && !recorded.some((play) => play.id === id))
    .sort(byId)
    .map(({ id, obstacle }) => [code(id), obstacle ?? 'It has not been played yet.']);
}

export async function realLabsPage(): Promise<string> {
  const recorded = recordedPlays().sort(byId);
  const played = recorded.filter(({ wrong, stretch }) => !wrong && !stretch);
  const stretches = recorded.filter(({ stretch }) => stretch);
  const attempts = recorded.filter(({ wrong }) => wrong);
  const onKernels = played.filter(({ kernels }) => kernels);
  const inContainers = played.filter(({ kernels }) => !kernels);
  const failed = played.filter(({ solutionFailed }) => solutionFailed);
  const uncounted = played.filter((play) => !countsFencings(play));
  const unplayed = unplayedRows(recorded);

  return page('Labs on real software', [
    `${played.length} of the ${played.length + unplayed.length} labs were played on real Pacemaker and Corosync, on Debian 12. ${agreement(played)}`,
    `${attempts.length} wrong attempts were played in place of the solution, and are named \`LAB.ATTEMPT\` here. ${agreement(attempts)} A test finds what the student is told in the real checkpoints.`,
    `The first try shows what to expect of work that wasn't played. It counts only if neither the simulator, the lab nor the recording rig had to be corrected. In ${failed.length} labs, the solution itself didn't work at the first try.`,
    '## Method',
    'The real nodes played the commands of the start world, the first solution and [a few faults](../../test/recordings/labs/plays), with [stand-ins](#stand-ins). The simulator plays the lab as students get it, with none.',
    `A checkpoint compares power, reboots, votes, who was fenced and how often, what runs where, virtual IPs, the number of failed commands, and some outputs and files. It compares no durations, and ${uncounted.length} labs' recordings lack the count of fencings. [The recordings](../../test/recordings/labs/README.md) say more.`,
    table(
      ['nodes', 'labs'],
      [
        ['real kernels', idsOf(onKernels)],
        ['containers', idsOf(inContainers)],
      ],
    ),
    '## Several steps on one cluster',
    'These slides and exercises of a [lab with steps](../instructors/steps.md) were played in turn, and no others. A checkpoint follows each, and asks every earlier service too. The numbers above leave out the labs with steps.',
    table(['parts', 'nodes', 'checkpoints', 'result'], stretches.map(stretchRow)),
    '## Differences',
    table(
      ['lab or attempt', 'what differs at a checkpoint'],
      recorded.flatMap(({ id, differs }) => (differs ? [[code(id), differs.reason]] : [])),
    ),
    'These agree, with a caveat:',
    table(['lab or attempt', 'caveat'], recorded.flatMap(caveatRows)),
    '## Not played',
    table(['lab or attempt', 'reason'], [...unplayed, ...unplayedAttemptRows(recorded)]),
    '## Stand-ins',
    table(['stand-in', 'in', 'what differs from the lab'], await standInRows(recorded)),
  ]);
}
