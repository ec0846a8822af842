import { labCatalogue } from '../../../src/cli/labs';
import { type Play, readPlays, recordedCheckpoints, recordedLabs } from '../../recorder/labs/plays';
import { labScenario } from '../../recorder/labs/scenario';
import { readStandIns, type StandIn } from '../../recorder/labs/stand-ins';
import { code, codes, page, table } from '../markdown';

const catalogue = labCatalogue();

function playedRow(id: string, play: Play, standIns: readonly StandIn[]): string[] {
  const result = [play.differs ? `Differs. ${play.differs.reason}` : 'Agrees.', play.corrected ?? []].flat();
  return [
    code(id),
    play.kernels ? 'real kernels' : 'containers',
    play.faults ? codes(play.faults) : 'those of its solution',
    String(Object.keys(recordedCheckpoints(id)).length),
    standIns.flatMap(({ name }) => name ?? []).join(', '),
    result.join(' '),
  ];
}

export async function realLabsPage(): Promise<string> {
  const played = recordedLabs().sort(([one], [other]) => one.localeCompare(other));
  const agreeing = played.filter(([, { differs }]) => !differs);
  const uncorrected = agreeing.filter(([, { corrected }]) => !corrected);
  const others = Object.entries(readPlays()).filter(([id]) => !played.some(([each]) => each === id));
  const onKernels = agreeing.filter(([, { kernels }]) => kernels);
  const abandoned = others.filter(([, why]) => typeof why === 'object' && why.obstacle);

  const rows: string[][] = [];
  const used = new Set<string | undefined>();
  for (const [id, play] of played) {
    const { standIns } = await labScenario(id, play, (other) => catalogue.lab(other));
    rows.push(playedRow(id, play, standIns));
    for (const { note } of standIns) used.add(note);
  }

  return page('Labs on real software', [
    `${played.length} of the ${played.length + others.length} labs were played on real Pacemaker and Corosync, on Debian 12. ${agreeing.length} agree with the simulator at every checkpoint, and ${uncorrected.length} of them did before any correction.`,
    `${onKernels.length} of those that agree ran on real kernels. Attempts at ${abandoned.length} more labs did not reach their end, for the reasons under *Not played*.`,
    'The real nodes played the commands of the start world, the first solution and the faults below, with stand-ins. The simulator plays the lab as students get it, with none.',
    'A checkpoint compares power, reboots, votes, who was fenced, what runs where, virtual IPs, the number of failed commands, and some outputs and files. It compares no durations. [The recordings](../../test/recordings/labs/README.md) say more.',
    '## Played',
    table(['lab', 'nodes', 'faults', 'checkpoints', 'stand-ins', 'result'], rows),
    '## Stand-ins',
    table(
      ['stand-in', 'what differs from the lab'],
      readStandIns().flatMap(({ name, note }) => (name && note && used.has(note) ? [[name, note]] : [])),
    ),
    '## Not played',
    table(
      ['lab', 'reason'],
      others
        .sort(([one], [other]) => one.localeCompare(other))
        .map(([id, why]) => [
          code(id),
          typeof why === 'string' ? why : (why.obstacle ?? 'It has not been recorded yet.'),
        ]),
    ),
  ]);
}
