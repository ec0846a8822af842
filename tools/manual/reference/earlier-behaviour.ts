import {
  EARLIER_BEHAVIOURS,
  type EarlierBehaviour,
  type Occasion,
} from '../../../src/simulation/migration/earlier-behaviours';
import { code, page, table } from '../markdown';

const OCCASIONS: Readonly<Record<Occasion, string>> = {
  saved: 'Saved',
  running: 'Saved again later',
  replayed: 'Replayed',
  site: 'A replayed lab’s `topology`',
  solution: 'The solution that a replayed lab follows',
  setUp: 'A replayed lab’s set-up',
};

const worldsOf = ({ worlds }: EarlierBehaviour): string =>
  Object.entries(worlds)
    .map(([occasion, { text }]) => `${OCCASIONS[occasion as Occasion]}: ${text}.`)
    .join(' ');

const cellsOf = (row: EarlierBehaviour) => [code(row.name), row.release, row.text.en];

export function earlierBehaviourPage(): string {
  const kept = EARLIER_BEHAVIOURS.filter(({ waiver, errors }) => waiver || errors);
  const replayed = EARLIER_BEHAVIOURS.filter((row) => !kept.includes(row));

  return page('Earlier behaviour', [
    'A release sometimes corrects what the simulator does. Work from before that release can keep the earlier behaviour, so that its cluster still runs and its result keeps its grade. New work has none of it.',
    '## Using current behaviour',
    'A world tells you what it keeps, except during an exam. A lab keeps it, because its grade relies on it. Any other cluster can switch:',
    table(
      ['where', 'the list', 'the switch'],
      [
        [
          'the page',
          'below the workspace until you close it, then in the menu under *Earlier behaviour*',
          '*Use current behaviour*, which *Undo* takes back',
        ],
        ['`quorate run` and `stress`', 'on standard error', '`--current-behaviour`'],
        [
          '[the library](../engineers/library.md)',
          '`cluster.earlierBehaviour`',
          '`Cluster.create({ saved, currentBehaviour: true })`',
        ],
      ],
    ),
    'The switch changes no file and restarts nothing. A resource that relied on the earlier behaviour may fail at its next monitor, and a daemon with a configuration error at its next start. An sbd that is running makes its comparison only after a restart.',
    'To convert a file, such as an embedded cluster or the exported world in which a lab starts, save it again: `quorate run --world old.json.gz --current-behaviour --save new.json.gz /dev/null`. `quorate lab check` lists what such a start keeps. A new file changes the lab’s start, so convert it between classes.',
    '## What a world keeps',
    'A *saved* world comes from a file or from the browser’s storage. A *replayed* one is built again for a result, a link or a lecture. Either keeps the behaviour when it is saved again.',
    table(
      ['name', 'before', 'behaviour', 'worlds that get it'],
      kept.map((row) => [...cellsOf(row), worldsOf(row)]),
    ),
    '## What only a replay has',
    'These apply to every replay of work from before the release. Those about the shell, editors and fresh files end with the replayed input. The others are contents of the start world: they stay in it, and the list and the switch leave them out.',
    table(['name', 'before', 'behaviour'], replayed.map(cellsOf)),
    'For changes in how labs are graded, see [older lab formats](formats.md).',
  ]);
}
