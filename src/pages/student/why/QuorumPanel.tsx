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

/** Options that can be tried out; the others need values of their own. */
const SWITCHES = ['two_node', 'wait_for_all', 'auto_tie_breaker', 'last_man_standing'] as const;
type Switch = (typeof SWITCHES)[number];

/** Why each partition has quorum or not, with the votes, and what other options would make of it. */
export default function QuorumPanel() {
  const words = useMessages(quorumMessages);
  const [supposed, setSupposed] = useState<Partial<Record<Switch, boolean>>>({});
  const answers = useQuorum(supposed);
  const isOn = (option: Switch) =>
    supposed[option] ?? answers?.[0]?.partition.flags.some((flag) => flag.option === option) ?? false;
  return (
    <Explanation className="quorum" title={words.title}>
      {answers?.length === 0 && <p className="why-none">{words.none}</p>}
      <div className="quorum-partitions">
        {answers?.map(({ partition }) => (
          <Partition key={partition.machines.join()} explanation={partition} words={words} />
        ))}
      </div>
      {answers && answers.length > 0 && (
        <fieldset className="quorum-suppose">
          <legend>{words.suppose}</legend>
          {SWITCHES.map((option) => (
            <label key={option}>
              <input
                type="checkbox"
                checked={isOn(option)}
                onChange={(event) => setSupposed({ ...supposed, [option]: event.target.checked })}
              />
              <span>
                <code>{option}</code> {words.option[option]}
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {answers?.some((answer) => answer.supposed !== null) && (
        <Supposed answers={answers} options={supposed} words={words} />
      )}
    </Explanation>
  );
}

function Partition({ explanation, words }: { explanation: QuorumExplanation; words: QuorumMessages }) {
  const { quorate, votes, expected, needed, members, missing, device, flags, next } = explanation;
  const decided = flags.flatMap((flag) => (flag.decided ? flag.option : []));
  return (
    <section className="quorum-partition">
      <h3>
        {members.map(({ name }) => name.split('.')[0]).join(', ')}{' '}
        <span className={quorate ? 'is-good' : 'is-bad'}>{quorate ? words.quorate : words.inquorate}</span>
      </h3>
      <ul className="quorum-votes">
        {members.map((voter) => (
          <Vote key={voter.nodeId} label={words.here(voter.name, voter.votes)} votes={voter.votes} here />
        ))}
        {device && <Vote label={words.device} votes={device.votes} here={device.cast} />}
        {missing.map((voter) => (
          <Vote key={voter.nodeId} label={words.away(voter.name, voter.votes)} votes={voter.votes} here={false} />
        ))}
      </ul>
      <p>{words.reason[explanation.reason]({ votes, expected, needed })}</p>
      {explanation.reason !== 'two-node' && (
        <p className="quorum-formula">
          {words.formula} = ⌊{expected}/2⌋ + 1 = {Math.floor(expected / 2) + 1}
        </p>
      )}
      {decided.length > 0 && <p>{words.decided(decided.join(', '))}</p>}
      {next && <p>{words.next(Math.round(next.after / 1000), next.expected, next.needed)}</p>}
    </section>
  );
}

/** One mark for each vote, filled where the voter is in the partition. */
function Vote({ label, votes, here }: { label: string; votes: number; here: boolean }) {
  return (
    <li title={label} aria-label={label} className={here ? 'is-here' : ''}>
      {'●'.repeat(Math.min(votes, 8))}
    </li>
  );
}

/** On a low screen the answer lies below the switches' end. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function Supposed(props: {
  answers: readonly QuorumAnswer[];
  options: Partial<Record<Switch, boolean>>;
  words: QuorumMessages;
}) {
  const { answers, options, words } = props;
  const refusal = answers.find((answer) => typeof answer.supposed === 'string')?.supposed;
  const machine = answers[0]?.partition.machines[0] ?? 'node1';
  if (typeof refusal === 'string')
    return (
      <p role="status" ref={reveal}>
        {words.refused} <code>{refusal}</code>
      </p>
    );
  const settings = Object.entries(options).map(([option, on]) => `${option}=${on ? 1 : 0}`);
  return (
    <div role="status">
      <p>{words.supposing}</p>
      <div className="quorum-partitions" key={settings.join()} ref={reveal}>
        {answers.map(({ supposed }) =>
          supposed === null || typeof supposed === 'string' ? null : (
            <Partition key={supposed.members[0]?.nodeId} explanation={supposed} words={words} />
          ),
        )}
      </div>
      {!('two_node' in options) && (
        <>
          <p>{words.command}</p>
          <CommandLine machine={machine} text={`pcs quorum update ${settings.join(' ')}`} />
        </>
      )}
    </div>
  );
}

/** Asks the engine again whenever a membership or a supposition has changed. */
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
