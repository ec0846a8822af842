import { useEffect, useState } from 'react';
import type { QuorumExplanation, QuorumFlag } from '../../../corosync/explanation';
import type { QuorumAnswer } from '../../../engine/protocol';
import { useMessages } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { Explanation } from './Explanation';
import { type QuorumMessages, quorumMessages } from './quorum-messages';
import './quorum.css';

/** The on/off options that can be tried out. The others need values. */
const SWITCHES = ['two_node', 'wait_for_all', 'auto_tie_breaker', 'last_man_standing'] as const;
type Switch = (typeof SWITCHES)[number];

/** Explains why each partition has or lacks quorum, and lets the user try other quorum options. */
export default function QuorumPanel() {
  const t = useMessages(quorumMessages);
  const [supposed, setSupposed] = useState<Partial<Record<Switch, boolean>>>({});
  const answers = useQuorum(supposed);
  const isOn = (option: Switch) =>
    supposed[option] ?? answers?.[0]?.partition.flags.some((flag) => flag.option === option) ?? false;
  return (
    <Explanation className="quorum" title={t.title}>
      {answers?.length === 0 && <p className="why-none">{t.none}</p>}
      <div className="quorum-partitions">
        {answers?.map(({ partition }) => (
          <PartitionVotes key={partition.machines.join()} explanation={partition} t={t} />
        ))}
      </div>
      {answers && answers.length > 0 && (
        <fieldset className="quorum-suppose">
          <legend>{t.suppose}</legend>
          {SWITCHES.map((option) => (
            <label key={option}>
              <input
                type="checkbox"
                checked={isOn(option)}
                onChange={(event) => setSupposed({ ...supposed, [option]: event.target.checked })}
              />
              <span>
                <code>{option}</code> {t.option[option]}
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {answers?.some((answer) => answer.supposed !== null) && (
        <WhatIfResult answers={answers} options={supposed} t={t} />
      )}
    </Explanation>
  );
}

function PartitionVotes({ explanation, t }: { explanation: QuorumExplanation; t: QuorumMessages }) {
  const { quorate, votes, expected, needed, members, missing, device, flags, next } = explanation;
  const decided = flags.flatMap((flag) => (flag.decided ? flag.option : []));
  return (
    <section className="quorum-partition">
      <h3>
        {members.map(({ name }) => name.split('.')[0]).join(', ')}{' '}
        <span className={quorate ? 'is-good' : 'is-bad'}>{quorate ? t.quorate : t.inquorate}</span>
      </h3>
      <ul className="quorum-votes">
        {members.map((voter) => (
          <Vote key={voter.nodeId} label={t.here(voter.name, voter.votes)} votes={voter.votes} here />
        ))}
        {device && <Vote label={t.device} votes={device.votes} here={device.cast} />}
        {missing.map((voter) => (
          <Vote key={voter.nodeId} label={t.away(voter.name, voter.votes)} votes={voter.votes} here={false} />
        ))}
      </ul>
      <p>{t.reason[explanation.reason]({ votes, expected, needed })}</p>
      {explanation.reason !== 'two-node' && (
        <p className="quorum-formula">
          {t.formula} = ⌊{expected}/2⌋ + 1 = {Math.floor(expected / 2) + 1}
        </p>
      )}
      {decided.length > 0 && <p>{t.decided(decided.join(', '))}</p>}
      {next && <p>{t.next(Math.round(next.after / 1000), next.expected, next.needed)}</p>}
    </section>
  );
}

/** One dot per vote, filled if the voter is in the partition. */
function Vote({ label, votes, here }: { label: string; votes: number; here: boolean }) {
  return (
    <li title={label} aria-label={label} className={here ? 'is-here' : ''}>
      {'●'.repeat(Math.min(votes, 8))}
    </li>
  );
}

/** On a short screen the result would be below the fold. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function WhatIfResult(props: {
  answers: readonly QuorumAnswer[];
  options: Partial<Record<Switch, boolean>>;
  t: QuorumMessages;
}) {
  const { answers, options, t } = props;
  const refusal = answers.find((answer) => typeof answer.supposed === 'string')?.supposed;
  const machine = answers[0]?.partition.machines[0] ?? 'node1';
  if (typeof refusal === 'string')
    return (
      <p role="status" ref={reveal}>
        {t.refused} <code>{refusal}</code>
      </p>
    );
  const settings = Object.entries(options).map(([option, on]) => `${option}=${on ? 1 : 0}`);
  return (
    <div role="status">
      <p>{t.supposing}</p>
      <div className="quorum-partitions" key={settings.join()} ref={reveal}>
        {answers.map(({ supposed }) =>
          supposed === null || typeof supposed === 'string' ? null : (
            <PartitionVotes key={supposed.members[0]?.nodeId} explanation={supposed} t={t} />
          ),
        )}
      </div>
      {!('two_node' in options) && (
        <>
          <p>{t.command}</p>
          <CommandLine machine={machine} text={`pcs quorum update ${settings.join(' ')}`} />
        </>
      )}
    </div>
  );
}

/** Queries the engine whenever the membership or the trial options change. */
function useQuorum(supposed: Partial<Record<Switch, boolean>>): readonly QuorumAnswer[] | null {
  const [answers, setAnswers] = useState<readonly QuorumAnswer[] | null>(null);
  const machines = useSession((session) => session.view.machines);
  // biome-ignore lint/correctness/useExhaustiveDependencies: what machines see is what the answer depends on
  useEffect(() => {
    let wanted = true;
    const options = Object.fromEntries(
      Object.entries(supposed).map(([option, on]): [QuorumFlag, string] => [option as QuorumFlag, on ? '1' : '0']),
    );
    engine()
      .ask('quorum', { options })
      .then((answer) => wanted && setAnswers(answer));
    return () => {
      wanted = false;
    };
  }, [supposed, machines]);
  return answers;
}
