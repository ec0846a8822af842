import { labCatalogue } from '../../../src/cli/labs';
import { type Play, readEntries, readPlays, recordedCheckpoints, recordedPlays } from '../../recorder/labs/plays';
import { labScenario } from '../../recorder/labs/scenario';
import { code, codes, page, table } from '../markdown';

const catalogue = labCatalogue();

const COLUMNS = ['nodes', 'faults', 'checkpoints', 'stand-ins', 'result'];

const byId = (one: Play, other: Play) => one.id.localeCompare(other.id);

function resultOf({ differs, corrected, contradicted, epilogue }: Play): string {
  const agrees = epilogue ? 'Agrees. After the solution, only the verdicts are compared.' : 'Agrees.';
  return [differs ? `Differs. ${differs.reason}` : agrees, corrected ?? [], contradicted ?? []].flat().join(' ');
}

/** An epilogue's checkpoints are named `FAULT.CASE`. */
function faultsOf({ faults = [], epilogue = '' }: Play): string[] {
  const named = [...epilogue.matchAll(/^!checkpoint ([\w-]+)\./gm)].map(([, fault]) => fault as string);
  return [...faults, ...new Set(named)];
}

async function standInsOf(play: Play): Promise<string[][]> {
  const { standIns } = await labScenario(play, (id) => catalogue.lab(id));
  return standIns.flatMap(({ name, note }) => (name && note ? [[name, note]] : []));
}

async function playedRow(play: Play): Promise<string[]> {
  return [
    code(play.id),
    play.kernels ? 'real kernels' : 'containers',
    codes(faultsOf(play)) || 'those of its solution',
    String(Object.keys(recordedCheckpoints(play.id)).length),
    (await standInsOf(play)).map(([name]) => name).join(', '),
    resultOf(play),
  ];
}

async function stretchRow(play: Play): Promise<string[]> {
  const [, ...cells] = await playedRow(play);
  return [`${code(play.stretch?.from ?? '')} to ${code(play.stretch?.to ?? '')}`, ...cells];
}

const wrongRow = (play: Play): string[] => [
  code(play.id),
  codes(faultsOf(play)) || 'none',
  `“${play.wrong?.says}”`,
  resultOf(play),
];

async function standInRows(plays: readonly Play[]): Promise<string[][]> {
  const rows = (await Promise.all(plays.map(standInsOf))).flat();
  const distinct = new Map(rows.map((row) => [row.join(), row]));
  return [...distinct.values()].sort((one, other) => one.join().localeCompare(other.join(), 'en'));
}

function unplayedRows(played: readonly Play[]): string[][] {
  return Object.entries(readEntries())
    .filter(([id]) => !played.some((play) => play.id === id))
    .sort(([one], [other]) => one.localeCompare(other))
    .map(([id, why]) => [code(id), typeof why === 'string' ? why : (why.obstacle ?? 'It has not been recorded yet.')]);
}

function unrecordedAttemptRows(attempts: readonly Play[]): string[][] {
  return attempts.map(({ id, contradicted, obstacle }) => [
    code(id),
    contradicted ?? obstacle ?? 'It has not been played yet.',
  ]);
}

const countsFencings = ({ id, uncounted }: Play): boolean =>
  !uncounted && Object.values(recordedCheckpoints(id)).every(({ fencings }) => fencings);

function agreement(plays: readonly Play[]): string {
  const agreeing = plays.filter(({ differs }) => !differs);
  const uncorrected = agreeing.filter(
    ({ corrected, rigCorrected, contradicted }) => !(corrected ?? rigCorrected ?? contradicted),
  );
  return `${agreeing.length} agree with the simulator at every checkpoint, and ${uncorrected.length} of them did before any correction of the simulator, the lab or the rig.`;
}

export async function realLabsPage(): Promise<string> {
  const recorded = recordedPlays().sort(byId);
  const played = recorded.filter(({ wrong, stretch }) => !wrong && !stretch);
  const stretches = recorded.filter(({ stretch }) => stretch);
  const attempts = recorded.filter(({ wrong }) => wrong);
  const onKernels = played.filter(({ kernels }) => kernels);
  const failed = played.flatMap(({ id, solutionFailed }) => (solutionFailed ? id : []));
  const unplayed = unplayedRows([...played, ...stretches]);
  const uncounted = played.filter((play) => !countsFencings(play));

  const written = readPlays().filter(({ wrong }) => wrong);
  const unrecorded = written.filter(({ id }) => !attempts.some((play) => play.id === id)).sort(byId);
  const contradicting = written.flatMap(({ id, contradicted }) => (contradicted ? id : []));

  return page('Labs on real software', [
    `${played.length} of the ${played.length + unplayed.length} labs were played on real Pacemaker and Corosync, on Debian 12, ${onKernels.length} of them on real kernels. ${agreement(played)}`,
    `The lab's own solution failed at first in ${codes(failed)}.`,
    'The real nodes played the commands of the start world, the first solution and the faults below, with stand-ins. The simulator plays the lab as students get it, with none.',
    `A checkpoint compares power, reboots, votes, who was fenced and how often, what runs where, virtual IPs, the number of failed commands, and some outputs and files. It compares no durations, and ${uncounted.length} labs' recordings lack the count of fencings. [The recordings](../../test/recordings/labs/README.md) say more.`,
    '## Played',
    table(['lab', ...COLUMNS], await Promise.all(played.map(playedRow))),
    '## Several steps on one cluster',
    'The slides and exercises of a [lab with steps](../instructors/steps.md) were played in turn. A checkpoint follows each, and asks every earlier service too. The numbers above leave these out.',
    table(['parts', ...COLUMNS], await Promise.all(stretches.map(stretchRow))),
    '## Wrong attempts',
    `${attempts.length} wrong attempts were recorded in place of the solution. ${agreement(attempts)} A test finds what the student is told in the real checkpoints.`,
    `${contradicting.length} attempts contradicted what the student was told when they were first played: ${codes(contradicting)}.`,
    table(['attempt', 'faults', 'the student is told', 'result'], attempts.map(wrongRow)),
    '## Stand-ins',
    table(['stand-in', 'what differs from the lab'], await standInRows(recorded)),
    '## Not played',
    table(['lab', 'reason'], unplayed),
    'These wrong attempts have no recording:',
    table(['attempt', 'reason'], unrecordedAttemptRows(unrecorded)),
  ]);
}
