import type { CSSProperties } from 'react';
import type { Timer } from '../../../../views/timer-view';
import { useMessages } from '../../../messages';
import type { Partition } from '../../../shared/state/cluster';
import { classes, useDrawing } from '../drawing';
import { roundedPath } from '../layout/geometry';
import { useSecondsLeft } from '../mechanism/Expiry';
import { Votes } from '../mechanism/Votes';
import type { VoteSlot } from '../mechanism/vote-slots';
import { Wires } from '../mechanism/Wire';
import { topologyMessages } from '../messages';
import { lookOf } from '../room/Islands';
import { votingMessages } from '../voting/messages';
import { PolicyTag } from './PolicyTag';
import { type TallyPlace, talliesOf } from './tally-layout';
import './vote-tally.css';

/** Each partition's votes, large, with its verdict and a line from each node to its vote. */
export function Tallies({ place }: { place: TallyPlace }) {
  const t = useMessages(topologyMessages).topology;
  const { view, scene, layout } = useDrawing();
  const tallies = talliesOf(view, layout, place);
  const policy = scene.hasServices ? view.mechanism.focus?.quorumPolicy : undefined;

  return tallies.map(({ key, partition, slots, box, voteSize, lines }) => {
    const { quorate, votes, expectedVotes } = partition.belief;
    const look = lookOf(view, partition);
    const side = tallies.length > 1 ? scene.sides.get(key) : undefined;
    return (
      <div key={key} className={`hull-label vote-count ${look}`} data-side={side}>
        <Wires>
          {lines.map(({ node, route, isCast }) => (
            <path key={node} className={classes('vote-line', !isCast && 'is-missing')} d={roundedPath(route)} />
          ))}
        </Wires>
        <div className="tally" data-place={place} style={{ ...box, '--vote': `${voteSize}px` } as CSSProperties}>
          <b>
            {quorate ? t.quorate : t.inquorate}
            <span className="spoken"> · {t.votes(votes, expectedVotes)}</span>
          </b>
          {policy && !quorate && <PolicyTag policy={policy} isActing />}
          <Rule partition={partition} slots={slots} />
          <Votes partition={partition} />
        </div>
      </div>
    );
  });
}

/** What decides the verdict, in a few words. */
function Rule({ partition: { belief, members }, slots }: { partition: Partition; slots: readonly VoteSlot[] }) {
  const t = useMessages(votingMessages);
  const { focus } = useDrawing().view.mechanism;
  const { kind, timer } = slots.find((slot) => slot.timer) ?? {};
  if (timer) return <TimeLeft timer={timer} text={kind === 'device' ? t.voteExpires : t.recount} />;

  const counter = members.find(({ cluster }) => cluster === belief);
  const isDisputed = members.some(({ cluster }) => cluster && cluster.deviceVotes !== belief.deviceVotes);
  if (counter && isDisputed) return <small>{t.countedBy(counter.name)}</small>;

  if (slots.some((slot) => slot.kind === 'tie')) return <small>{t.wonTie}</small>;
  if (belief.droppedVotes) return <small>{t.expectsOnly(belief.expectedVotes, belief.quorum)}</small>;
  // last_man_standing lowers the expected votes only in a partition that has quorum.
  if (focus?.hasLastManStanding && !belief.quorate) return <small>{t.noRecount}</small>;

  return <small>{belief.waitsForAll && belief.votes >= belief.quorum ? t.waitsForAll : t.needs(belief.quorum)}</small>;
}

function TimeLeft({ timer, text }: { timer: Timer; text: (seconds: number) => string }) {
  return <small role="timer">{text(useSecondsLeft(timer))}</small>;
}
